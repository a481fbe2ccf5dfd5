package route53

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestParallelChangesArePolledWithinTheRateLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		answers := append(slices.Repeat([]string{getChange("PENDING")}, 30), slices.Repeat([]string{getChange("INSYNC")}, 10)...)
		s, server := canned.New(t, canned.Answers{"GetChange": answers})
		cacheOf(s).zones.Store("Z1", "example.com")
		var records sync.WaitGroup
		for _, name := range strings.Split("abcdefghij", "") {
			trackChange(s, "Z1:"+name+".example.com:A:", &r53types.ChangeInfo{Id: aws.String(name), Status: "PENDING"})
			records.Go(func() {
				for reason := "not asked"; reason != ""; {
					reason, _ = recordPropagating(t.Context(), s, engine.Key{"Z1", name, "A", ""})
				}
			})
		}
		for before := 0; before < len(answers); before = len(server.Calls()) {
			time.Sleep(time.Second)
			synctest.Wait()
			if n := len(server.Calls()) - before; n == 0 || n > 2 {
				t.Errorf("%d calls in one second", n)
				break
			}
		}
		records.Wait()
	})
}
