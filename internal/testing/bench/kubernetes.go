package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/bench/responder"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/servers"
)

// This file has the kubernetes workload. Its calls are the requests in the API server's audit log.

const (
	kubernetesSize = 200
	importedState  = "imported.tfstate"
)

// startCluster starts an API server, and installs hashicorp/kubernetes in the working directory.
func (w *workspace) startCluster(ctx context.Context) error {
	installation, err := servers.Find(".")
	if err != nil {
		return err
	}
	providers, err := installation.Providers()
	if err != nil {
		return err
	}
	cluster, err := installation.StartKubernetes(ctx)
	if err != nil {
		return err
	}
	w.stop, w.endpoint = cluster.Close, cluster.URL
	w.settings = []string{"KUBE_HOST=" + cluster.URL, "KUBE_TOKEN=" + cluster.Token, "KUBE_CLUSTER_CA_CERT_DATA=" + cluster.CA}
	seen := 0
	w.takeCounts = func() responder.Counts {
		counts := responder.NewCounts()
		calls, err := cluster.Calls()
		if err != nil {
			counts.Unsupported[err.Error()]++
			return counts
		}
		for _, call := range calls[seen:] {
			if counts.Calls[call.Verb+" "+call.Object.Resource]++; call.Writes() {
				counts.Writes++
			}
		}
		seen = len(calls)
		return counts
	}
	w.measured, err = realPath(providers[0].Program)
	if err = errors.Join(err, writeConfiguration(w.dir, w.subject, nil, applied)); err == nil {
		_, err = w.run(ctx, "init", w.cli, "init", "-plugin-dir="+filepath.Join(string(installation), "plugins"))
	}
	if err != nil {
		cluster.Close()
	}
	return err
}

// verifyImportedState checks that the imported state has the original objects, and that its plan has no changes.
func verifyImportedState(w *workspace, _ string, ids map[string]string) error {
	imported, err := stateIDs(w.path(importedState))
	if err = errors.Join(err, compare("imported ID", imported, ids)); err != nil {
		return err
	}
	if len(imported) != len(ids) { // kubernetes_manifest has no ID to compare.
		return fmt.Errorf("the imported state has %d instances, want %d", len(imported), len(ids))
	}
	_, err = w.run(context.Background(), "check", w.cli, "plan", "-detailed-exitcode", "-no-color", "-state="+importedState)
	return err
}
