package iam

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const policyARN = "arn:aws:iam::" + canned.Account + ":policy/app"

func TestOldestPolicyVersionMakesRoom(t *testing.T) {
	var versions strings.Builder
	for n := 5; n > 0; n-- { // the oldest one is the default, after a rollback
		fmt.Fprintf(&versions, "<member><VersionId>v%d</VersionId><IsDefaultVersion>%t</IsDefaultVersion><CreateDate>2026-01-0%[1]dT00:00:00Z</CreateDate></member>", n, n == 1)
	}
	s, server := canned.New(t, canned.Answers{
		"ListPolicyVersions": {"<Versions>" + versions.String() + "</Versions>"}, "DeletePolicyVersion": {""}, "CreatePolicyVersion": {""},
	})
	prior, plan := &managedPolicy{Document: attrs.Policy{}.FromAWS(`{"Id":"a"}`)}, &managedPolicy{Document: attrs.Policy{}.FromAWS(`{"Id":"b"}`)}
	err := addPolicyVersion(t.Context(), s, engine.Key{policyARN}, prior, plan)
	if calls := server.Calls(); err != nil || !strings.HasSuffix(calls[1], "VersionId=v2") || !strings.Contains(calls[2], "SetAsDefault=true") {
		t.Errorf("got %v after %q", err, calls)
	}
}

func TestAttachedPolicyKeepsItsVersions(t *testing.T) {
	s, server := canned.New(t, canned.Answers{
		"DeletePolicy": {"!409 DeleteConflict"}, "GetPolicy": {"<Policy><AttachmentCount>1</AttachmentCount></Policy>"},
	})
	if err := deletePolicy(t.Context(), s, engine.Key{policyARN}, nil); err == nil || len(server.Calls()) != 2 {
		t.Errorf("got %v after %q", err, server.Calls())
	}
}
