package servers

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Kubernetes is a running API server. There are no nodes and no controllers, so no pod runs, no object is garbage collected, and
// the deletion of a namespace never ends.
type Kubernetes struct {
	// URL is the server's address, such as https://127.0.0.1:40123.
	URL string
	// Token is the bearer token of an administrator. The audit log records the requests with this token.
	Token string
	// CA is the certificate authority of the server's certificate, in PEM format.
	CA string

	dir       string
	etcd, api *process
	client    *http.Client
	// ownToken is the token of Request, whose calls the audit log leaves out.
	ownToken string
}

// StartKubernetes starts etcd and kube-apiserver, and waits until objects can be created in the namespace default.
func (i Installation) StartKubernetes(ctx context.Context) (*Kubernetes, error) {
	dir, err := os.MkdirTemp("", "kubernetes-")
	if err != nil {
		return nil, err
	}
	k := &Kubernetes{Token: rand.Text(), ownToken: rand.Text(), dir: dir}
	if err := k.start(ctx, i); err != nil {
		k.Close()
		return nil, fmt.Errorf("starting Kubernetes: %w", err)
	}
	return k, nil
}

func (k *Kubernetes) start(ctx context.Context, i Installation) (err error) {
	if err := k.writeSettings(); err != nil {
		return err
	}
	const plain = "http://" + loopback + ":"
	etcd := launch{dir: k.dir, ports: 2, listening: "ready to serve client requests", command: func(ports []string) *exec.Cmd {
		return newCommand(i.program("etcd"), "--data-dir=etcd", "--unsafe-no-fsync",
			"--listen-client-urls="+plain+ports[0], "--advertise-client-urls="+plain+ports[0], "--listen-peer-urls="+plain+ports[1],
			"--initial-advertise-peer-urls="+plain+ports[1], "--initial-cluster=default="+plain+ports[1])
	}}
	if k.etcd, err = etcd.start(ctx); err != nil {
		return err
	}
	api := launch{dir: k.dir, ports: 1, listening: "Serving securely on", command: func(ports []string) *exec.Cmd {
		return newCommand(i.program("kube-apiserver"), "--etcd-servers="+plain+k.etcd.port,
			"--bind-address="+loopback, "--advertise-address="+loopback, "--secure-port="+ports[0], "--cert-dir=certificates",
			"--endpoint-reconciler-type=none", // the reconciler rejects a loopback address
			"--service-cluster-ip-range=10.96.0.0/16",
			"--token-auth-file=tokens.csv", "--authorization-mode=RBAC",
			"--service-account-issuer=https://"+loopback, "--service-account-key-file=key.pem", "--service-account-signing-key-file=key.pem",
			"--disable-admission-plugins=ServiceAccount", // no controller creates a namespace's default account
			"--audit-policy-file=audit.yaml", "--audit-log-path="+auditLog, "--audit-log-maxsize=0")
	}}
	if k.api, err = api.start(ctx); err != nil {
		return err
	}
	certificates, err := os.ReadFile(filepath.Join(k.dir, "certificates", "apiserver.crt"))
	if err != nil {
		return err
	}
	_, authority := pem.Decode(certificates) // the server's own certificate comes first
	k.URL, k.CA = "https://"+loopback+":"+k.api.port, string(authority)
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(authority)
	k.client = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusted, MinVersion: tls.VersionTLS12}}}
	return k.api.await(ctx, func() bool {
		_, notReady := k.Request(ctx, http.MethodGet, "/readyz", "")
		_, noNamespace := k.Request(ctx, http.MethodGet, "/api/v1/namespaces/default", "")
		return notReady == nil && noNamespace == nil
	})
}

// writeSettings writes the API server's users, its audit policy, and the key with which it signs the tokens of service accounts.
func (k *Kubernetes) writeSettings() error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	encoded, err := x509.MarshalECPrivateKey(key)
	for name, contents := range map[string][]byte{
		"key.pem":    pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: encoded}),
		"tokens.csv": fmt.Appendf(nil, "%s,%s,1,system:masters\n%s,test,2,system:masters\n", k.Token, auditedUser, k.ownToken),
		"audit.yaml": []byte(auditPolicy),
	} {
		err = errors.Join(err, os.WriteFile(filepath.Join(k.dir, name), contents, 0o600))
	}
	return err
}

// Request calls the API as an administrator, and returns the response's body. The audit log leaves the call out. body is JSON,
// and for PATCH a merge patch.
func (k *Kubernetes) Request(ctx context.Context, method, path, body string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, k.URL+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+k.ownToken)
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	response, err := k.client.Do(request) //nolint:gosec // G704: the URL is that of the server which this package started.
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return text, err
}

// Stop ends the servers. The audit log can still be read.
func (k *Kubernetes) Stop() {
	k.api.stop(os.Kill)
	k.etcd.stop(os.Kill)
}

// Close ends the servers and deletes their files.
func (k *Kubernetes) Close() {
	k.Stop()
	_ = os.RemoveAll(k.dir) // a temporary directory
}
