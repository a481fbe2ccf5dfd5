package discovery

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/backup"
)

func backupSelections(ctx context.Context, q *query) error {
	plan := q.value("plan_id")
	p := backup.NewListBackupSelectionsPaginator(backupAPI(q.session), &backup.ListBackupSelectionsInput{BackupPlanId: &plan})
	return eachPage(ctx, p, func(page *backup.ListBackupSelectionsOutput) {
		for _, selection := range page.BackupSelectionsList {
			if q.allows("name", selection.SelectionName) {
				q.add(plan + "|" + aws.ToString(selection.SelectionId))
			}
		}
	})
}
