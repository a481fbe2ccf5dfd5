package codefix

import (
	"strings"
	"testing"
)

func TestOtherProvidersAreNamedAndShowNoSecret(t *testing.T) {
	for typeName, near := range map[string]string{
		"kubernetes_secret_v1": `data = { user = "Zq3v", pin = 7319 }`,
		"kubernetes_manifest":  `manifest = { kind = "Secret", stringData = { name = "Zq3v" } }`,
		"helm_release":         `values = [yamlencode({ a = "Zq3v", pin = 7319 })]|set = [{ name = "a", value = "Zq3v" }]`,
	} {
		block := strings.Replace(resource("size_forced = 1|"+near), "aws_x", typeName, 1)
		p := newProject(t, map[string]string{typeName + ".a": "{size_forced = 2}"}, "main.tf", block).propose()
		text := p.describe(100) + p.Diff(All)
		if strings.Contains(text, "Zq3v") || strings.Contains(text, "7319") || strings.Contains(text, "AWS") ||
			!strings.Contains(text, "1; Kubernetes has 2") || !strings.Contains(text, "= 2") || p.Services(All) != "Kubernetes" {
			t.Error(text)
		}
	}
}
