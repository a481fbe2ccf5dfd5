package clis

import "testing"

func TestStoresIdentity(t *testing.T) {
	for version, want := range map[string]bool{"1.12.6": true, "1.12.0-alpha1": true, "2.0.0": true, "1.11.4": false, "": false} {
		if got := (CLI{Version: version}).StoresIdentity(); got != want {
			t.Errorf("%q stores identities: %v", version, got)
		}
	}
}
