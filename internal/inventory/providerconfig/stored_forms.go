package providerconfig

import (
	"crypto/sha1" //nolint:gosec // G505: hashicorp/aws stores this digest.
	"encoding/base64"
	"encoding/hex"
	"net/netip"
	"regexp"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
)

// This file recognizes the forms in which hashicorp/aws stores an argument, other than the configured one.

var (
	// qualifier ends a name with a revision, a version or a wildcard.
	qualifier = regexp.MustCompile(`:(\d+|\*|\$latest)$`)
	version   = regexp.MustCompile(`^\d+(\.\d+)*(\.x)?$`)
)

// isOtherForm reports whether hashicorp/aws may have stored one text for a configuration that has another. A name with a suffix,
// such as "jobs-prod" for "jobs", is no other form: that is how another deployment's name looks.
func isOtherForm(configured, stored string) bool {
	if isEncoded(configured, stored) || isSameAddress(configured, stored) || isSameTime(configured, stored) {
		return true
	}
	configured, stored = plainName(configured), plainName(stored)
	return isQualified(stored, configured) || isQualified(configured, stored) || isARNOf(stored, configured) ||
		isARNOf(configured, stored) || isResolved(configured, stored)
}

// plainName removes what AWS adds to a name or drops from it, such as the last dot of a domain name.
func plainName(text string) string {
	text = strings.TrimPrefix(strings.ToLower(strings.TrimSpace(text)), "/hostedzone/")
	return strings.Trim(text, "./")
}

// isQualified reports whether a text is a name, with or without a qualifier.
func isQualified(text, name string) bool {
	return text == name || qualifier.ReplaceAllString(text, "") == name
}

// isARNOf reports whether a text is an ARN that has a name as one or more whole parts.
func isARNOf(text, name string) bool {
	a, err := arn.Parse(text)
	if err != nil || name == "" {
		return false
	}
	return strings.Contains(strings.ReplaceAll("/"+a.Resource+"/", ":", "/"), "/"+strings.ReplaceAll(name, ":", "/")+"/")
}

// isResolved reports whether the configured text leaves the stored one to AWS, as an alias or an incomplete version does.
func isResolved(configured, stored string) bool {
	switch {
	case configured == "latest", configured == "$latest", configured == "$default", strings.HasPrefix(configured, "resolve:ssm:"):
		return true
	case strings.HasPrefix(configured, "alias/"), strings.Contains(configured, ":alias/"):
		return strings.Contains(stored, ":key/")
	}
	return version.MatchString(configured) && strings.HasPrefix(stored, strings.TrimSuffix(configured, ".x")+".")
}

// isEncoded reports whether the stored text is the digest or the base64 encoding of the configured one, as with user data.
func isEncoded(configured, stored string) bool {
	digest := sha1.Sum([]byte(configured)) //nolint:gosec // G401: hashicorp/aws stores this digest.
	return stored == hex.EncodeToString(digest[:]) || stored == base64.StdEncoding.EncodeToString([]byte(configured))
}

func isSameAddress(a, b string) bool {
	first, firstErr := netip.ParsePrefix(a)
	second, secondErr := netip.ParsePrefix(b)
	return firstErr == nil && secondErr == nil && first.Masked() == second.Masked()
}

func isSameTime(a, b string) bool {
	first, firstErr := time.Parse(time.RFC3339, a)
	second, secondErr := time.Parse(time.RFC3339, b)
	return firstErr == nil && secondErr == nil && first.Equal(second)
}
