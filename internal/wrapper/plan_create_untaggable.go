package wrapper

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file decides the create of untaggable resources, such as routes and attachments. Their arguments identify them,
// as package awstypes describes, and the tags of their parent tell their owner.

func (c *createRequest) decideUntaggable(ctx context.Context) outcome {
	row := c.resolver.Describe(c.typeName)
	beside := c.onExisting() == ownership.ExistingCreate
	if row.Create == awstypes.CreateHarmless || beside && !row.Idempotent() && !overwrites(c.config) {
		return outcome{}
	}
	if row.Create == "" {
		return c.decideDerived(ctx)
	}
	p, parentErr := c.parentOf(ctx, row, c.query().Arguments())
	if p.fresh || beside && !c.hasOtherOwner(p) {
		return outcome{}
	}
	recovering := p.adopted || c.recovering()
	repeatable := row.Idempotent() && row.DataSource == nil && discovery.KeyOf(row, c.query().Arguments()) != ""
	if (repeatable || row.Secret) && !recovering && !c.hasOtherOwner(p) && !c.location.MayBeTest() {
		return outcome{}
	}
	l := c.lookUp(ctx)
	live, searched, err := l.Matches, l.Searched, l.Doubt
	if len(live) > 0 && p == (parent{}) { // the resource itself may name its parent's account
		p, parentErr = c.parentOfLive(ctx, row, live[0])
	}
	switch other, isOther := errors.AsType[*discovery.OtherResourceError](err); {
	case errors.Is(err, discovery.ErrNoIdentity) && row.Idempotent():
		return outcome{}
	case isOther && !recovering:
		return outcome{diagnostic: diagnostics.PlaceTaken(c.subject(""), other)}
	case err != nil:
		return c.unverified(err)
	case len(live) == 0 && recovering && !searched:
		return c.checkGeneratedID(row.LookupArguments())
	case len(live) == 0, searched && !row.Idempotent() && !p.ours && !recovering:
		return outcome{}
	case parentErr != nil:
		return c.unverified(parentErr)
	case row.Secret && recovering:
		return c.stop("one exists already, and AWS returns its secret only once. An import keeps it, without "+
			"the secret", c.importCommands(live)...)
	case row.Secret:
		return outcome{}
	case searched:
		return c.chooseChild(ctx, row, live, p, recovering)
	}
	m, err := c.compare(ctx, live[0])
	if err != nil {
		return c.unverified(err)
	}
	return c.decideExisting(row, m, p, recovering)
}

// parentOfLive returns the parent that the arguments name, with what a read of the resource adds to them.
func (c *createRequest) parentOfLive(ctx context.Context, row awstypes.Type, f *discovery.Resource) (parent, error) {
	if discovery.ParentID(row, c.query().Arguments()) != discovery.ParentID(row, f.State) {
		return c.parentOf(ctx, row, c.query().Arguments())
	}
	return c.parentOf(ctx, row, f.State)
}

// checkGeneratedID doubts an absence if the ID contains a generated value: an earlier attempt may have stored a new one.
func (c *createRequest) checkGeneratedID(inID []string) outcome {
	if argument, source := c.findSource(inID, addressing.IsGenerated); source != "" && c.interrupted() == "" {
		return c.unverified(fmt.Errorf("its %s uses %s, which may have had another value", argument, source))
	}
	return outcome{}
}

// chooseChild picks, among a parent's children with generated names, one that matches the configuration.
func (c *createRequest) chooseChild(
	ctx context.Context, row awstypes.Type, live []*discovery.Resource, p parent, recovering bool,
) outcome {
	if !p.ours && !recovering && discovery.KeyOf(row, c.query().Arguments()) == "" {
		return outcome{} // a new name overwrites nothing
	}
	if len(c.config.UnknownAttributes()) > 0 {
		return c.unverified(discovery.ErrUnknownArgument)
	}
	var others []*discovery.Resource
	for _, f := range live {
		m, err := c.compare(ctx, f)
		if err != nil {
			return c.unverified(err)
		}
		if !m.Matches() && discovery.KeyOf(row, c.query().Arguments()) == "" {
			others = append(others, f)
		} else if _, claimed := c.claims.LoadOrStore(c.typeName+" "+c.region+" "+f.ImportID, true); !claimed {
			return c.decideExisting(row, m, p, recovering)
		}
	}
	if !recovering || len(others) == 0 || c.isReplacement() {
		return outcome{}
	}
	return c.stop(discovery.ErrNoMatchingChild.Error(), c.importCommands(others)...)
}

// decideExisting decides the create of an untaggable resource that exists.
func (c *createRequest) decideExisting(row awstypes.Type, m *discovery.Comparison, p parent, recovering bool) outcome {
	about := c.subject(discovery.DisplayID(m.Live.ImportID))
	if row.Idempotent() && !p.ours && c.isUnset(row, m) {
		return outcome{}
	}
	owner, final := c.whyNotOwned(p)
	if p.estate == "" && recovering && m.Matches() && c.onExisting() != ownership.ExistingError {
		owner = "" // nothing names another owner, and it is exactly what the lost state described
	}
	conflict := diagnostics.AdoptionBlocker{Owner: owner, Differences: differences(m), Final: final || len(m.Replaces) > 0}
	switch {
	case c.location.UnknownCommand && !p.ours:
		return outcome{diagnostic: c.checkRun(m.Live)}
	case owner != "" && c.hasOtherOwner(p) && (row.Idempotent() || overwrites(c.config)):
		return outcome{diagnostic: diagnostics.WouldOverwrite(about, conflict)}
	case owner != "" && c.location.Test:
		return outcome{diagnostic: diagnostics.ExistedBeforeTest(about)}
	case recovering && owner != "":
		return c.stop("it exists already, and "+conflict.String(), c.importCommand(m.Live))
	case recovering && len(m.Replaces) > 0:
		return c.stopAtReplacement(m)
	case recovering:
		return outcome{adopt: m}
	case row.Idempotent() && len(m.Assumed)+len(m.Unknown) > 0:
		return outcome{} // a new block, whose values have never been sent
	case owner == "" && len(m.Replaces) == 0 && (m.Matches() || c.onExisting() == ownership.ExistingAdopt):
		return outcome{adopt: m, ifExists: true}
	case row.Idempotent() && row.Recreated == "", overwrites(c.config):
		return outcome{}
	}
	return outcome{diagnostic: diagnostics.NotAdopted(about, conflict, row.Recreated)}
}

// overwrites reports whether a block asks its create to overwrite, as a Route 53 record can.
func overwrites(config tfvalue.Object) bool {
	return bytes.Equal(config["allow_overwrite"], tfvalue.True)
}

// isUnset reports whether a setting that AWS returns for every parent, such as a bucket's notifications, is still empty.
func (c *createRequest) isUnset(row awstypes.Type, m *discovery.Comparison) bool {
	live, err := c.upstream.Schemas.Decode(c.typeName, m.Live.State)
	if err != nil || m.Matches() || strings.TrimSuffix(row.Key, "[,{expected_bucket_owner}]") != row.ParentID &&
		row.StateID == "" {
		return false
	}
	return !slices.ContainsFunc(m.Changes, func(name string) bool { return !upstream.IsZero(live.GetAttr(name)) })
}

// differences names the arguments in which a resource differs. Values are left out: any of them may be sensitive.
func differences(m *discovery.Comparison) string {
	if m.Matches() {
		return ""
	}
	return "it differs from the configuration in " + strings.Join(tfvalue.Distinct(slices.Concat(m.Replaces,
		m.Changes)), ", ")
}
