package source

import (
	"crypto/md5" //nolint:gosec // G501: EC2 computes the fingerprints of imported RSA keys with it.
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file compares the public key of a key pair, which hashicorp/aws does not read, with the fingerprint, which it does.

const keyPair, publicKey = "aws_key_pair", "public_key"

// generatedRSASize is the number of bytes in the fingerprint of an RSA key that EC2 has generated, which is a SHA-1 digest.
const generatedRSASize = 20

type keyComparison int

const (
	keyNotCompared keyComparison = iota
	sameKey
	otherKey
)

// compareKey compares a key in OpenSSH's format with a key pair. The fingerprint of an RSA key that EC2 has generated is a digest
// of the private key, and so shows only the key's type.
func compareKey(configured string, live tfvalue.Object) keyComparison {
	key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(configured))
	plain, isPlain := key.(ssh.CryptoPublicKey)
	if err != nil || !isPlain {
		return keyNotCompared
	}
	fingerprint := decodeFingerprint(live.GetString("fingerprint"))
	if len(fingerprint) == generatedRSASize && key.Type() != ssh.KeyAlgoRSA {
		return otherKey
	}
	der, err := x509.MarshalPKIXPublicKey(plain.CryptoPublicKey())
	if err != nil || len(fingerprint) != md5.Size && len(fingerprint) != sha256.Size {
		return keyNotCompared
	}
	// EC2's API reference and its user guide name different encodings of the key, so either counts.
	for _, encoded := range [][]byte{der, key.Marshal()} {
		short, long := md5.Sum(encoded), sha256.Sum256(encoded) //nolint:gosec // G401: it is EC2's choice of digest.
		if fingerprint == string(short[:]) || fingerprint == string(long[:]) {
			return sameKey
		}
	}
	return otherKey
}

// decodeFingerprint returns the bytes of a fingerprint in hexadecimal with colons, or in base64. It returns "" for any other text.
func decodeFingerprint(text string) string {
	if raw, err := hex.DecodeString(strings.ReplaceAll(text, ":", "")); err == nil {
		return string(raw)
	}
	if raw, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "=")); err == nil {
		return string(raw)
	}
	return ""
}

// checkPublicKey takes the configured key out of the state of a key pair that has another, so that a plan shows the difference.
func checkPublicKey(i *graph.Instance, live *discovery.Resource, e *graph.Entry) {
	if i.Address.Type != keyPair || i.Ignores(publicKey) || compareKey(i.Known.GetString(publicKey), live.State) != otherKey {
		return
	}
	live.State = maps.Clone(live.State)
	live.State[publicKey] = tfvalue.Null
	e.Replaces = tfvalue.Distinct(append(e.Replaces, publicKey))
}
