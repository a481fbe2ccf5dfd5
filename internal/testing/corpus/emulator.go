package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

// emulator is a running AWS emulator.
type emulator struct {
	url  string
	stop func()
}

// startEmulator starts an emulator, whose log is written to dir when it ends.
func startEmulator(ctx context.Context, t *toolchain, dir string) (*emulator, error) {
	started, err := sandbox.StartEmulator(ctx, ".", "MOTO_ACM_VALIDATION_WAIT=0")
	if err != nil {
		return nil, err
	}
	t.emulators.Go(func() {
		log := filepath.Join(dir, "emulator.log")
		if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(log, started.Wait(), 0o644)); err != nil {
			fmt.Fprintln(os.Stderr, "corpus:", err)
		}
	})
	return &emulator{url: started.URL, stop: started.Stop}, nil
}

// reset deletes all resources, which is cheaper than starting another emulator.
func (e *emulator) reset() error {
	response, err := http.Post(e.url+"/moto-api/reset", "", nil)
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("resetting the emulator: %s", response.Status)
	}
	return errors.Join(err, response.Body.Close())
}
