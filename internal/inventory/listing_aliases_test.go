package inventory

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// replicaRegion sorts before canned.Region, so that no test passes by taking the first ARN.
const replicaRegion = "ap-south-1"

func replicaOf(name string) string { return strings.Replace(name, canned.Region, replicaRegion, 1) }

func TestOneResourceCountsOnce(t *testing.T) {
	cluster, restored := canned.ARN("rds", "cluster:orders"), canned.ARN("rds", "cluster:restored")
	byID, otherID := canned.ARN("rds", "cluster:cluster-qk3vw7zt5mhx2jrn4bpy6dsgle"), canned.ARN("rds", "cluster:cluster-7HZR2YWM4NQX6TKB3VJS5PD019")
	prefixed := canned.ARN("rds", "cluster:cluster-2026030104100000000000000a")
	secret, table, key := canned.ARN("secretsmanager", "secret:db-Ab12Cd"), canned.ARN("dynamodb", "table/carts"), canned.ARN("kms", "key/mrk-1")
	group := canned.ARN("logs", "log-group:app")
	here, there := canned.Region+" ", replicaRegion+" "
	globalTable := values{
		here + "DescribeTable":  `{"Table":{"CreationDateTime":1,"Replicas":[{"RegionName":"` + replicaRegion + `"}]}}`,
		there + "DescribeTable": `{"Table":{"CreationDateTime":2,"Replicas":[{"RegionName":"` + canned.Region + `"}]}}`,
	}
	for name, c := range map[string]struct {
		typeName string
		// listed have the same tags, apart from the last if it has its own. The first is in the state.
		listed    []string
		last      string
		responses values
		// collisions is the number of resources that audit reports, and id what recover imports.
		collisions int
		id         string
	}{
		"cluster":                   {typeName: "aws_rds_cluster", listed: []string{cluster, byID}, id: "orders"},
		"DocumentDB cluster":        {typeName: "aws_docdb_cluster", listed: []string{cluster, otherID}, id: "orders"},
		"cluster with a prefix":     {typeName: "aws_neptune_cluster", listed: []string{prefixed, byID}, id: "cluster-2026030104100000000000000a"},
		"cluster after an adoption": {typeName: "aws_rds_cluster", listed: []string{cluster, byID}, last: "shop old@here aws_rds_cluster.a", id: "orders"},
		"cluster after a move":      {typeName: "aws_rds_cluster", listed: []string{cluster, byID}, last: "shop u@here aws_rds_cluster.b", id: "orders"},
		"restored cluster":          {typeName: "aws_rds_cluster", listed: []string{cluster, byID, restored, otherID}, collisions: 2},
		"restored, listed by ID":    {typeName: "aws_rds_cluster", listed: []string{cluster, byID, otherID}, collisions: 2},
		"restored in another region": {
			typeName: "aws_rds_cluster", listed: []string{cluster, byID, replicaOf(cluster), replicaOf(otherID)}, collisions: 2,
		},
		"log group": {typeName: "aws_cloudwatch_log_group", listed: []string{group, group + ":*"}, id: "app"},
		"secret": {
			typeName: "aws_secretsmanager_secret", listed: []string{secret, replicaOf(secret)}, id: secret,
			responses: values{there + "DescribeSecret": `{"PrimaryRegion":"` + canned.Region + `"}`},
		},
		"removed replica": {
			typeName: "aws_secretsmanager_secret", listed: []string{secret, replicaOf(secret)}, id: secret,
			responses: values{there + "DescribeSecret": "!ResourceNotFoundException gone"},
		},
		"promoted secret": {typeName: "aws_secretsmanager_secret", listed: []string{secret, replicaOf(secret)}, collisions: 2},
		"key": {
			typeName: "aws_kms_key", listed: []string{key, replicaOf(key)}, id: "mrk-1",
			responses: values{there + "DescribeKey": `{"KeyMetadata":{"MultiRegionConfiguration":{"PrimaryKey":{"Region":"` + canned.Region + `"}}}}`},
		},
		"global table": {typeName: "aws_dynamodb_table", listed: []string{table, replicaOf(table)}, responses: globalTable, id: "carts"},
		"global table after a move": {
			typeName: "aws_dynamodb_table", listed: []string{table, replicaOf(table)}, last: "shop u@here aws_dynamodb_table.b",
			responses: globalTable, id: "carts",
		},
		"table restored in another region": {
			typeName: "aws_dynamodb_table", listed: []string{table, replicaOf(table)}, collisions: 2,
			responses: values{here + "DescribeTable": `{"Table":{}}`, there + "DescribeTable": `{"Table":{}}`},
		},
	} {
		address, tags := c.typeName+".a", tagsByARN{}
		for _, name := range c.listed {
			tags[name] = canned.OwnershipTags("shop u@here " + address)
		}
		if c.last != "" {
			tags[c.listed[len(c.listed)-1]] = canned.OwnershipTags(c.last)
		}
		inState := state(t, address, `"arn":"`+c.listed[0]+`","tofu_binding":"u@here"`)
		want := map[string]int{InState: 1}
		if c.collisions > 0 {
			want = map[string]int{Collision: c.collisions}
		}
		for estate, known := range map[string][]StateResource{"": inState, "shop": declaredOnly(inState)} {
			s, live := taggedAccount{t, tags, c.responses}.list(Scope{Estate: estate, Known: known})
			objects := Audit(estate, Listed{Area{Session: s, Known: known}, live})
			if got := countClasses(objects); !maps.Equal(got, want) || len(live.Problems) > 0 {
				t.Errorf("%s, -estate %q: %v, problems %q", name, estate, got, live.Problems)
			} else if o := objects[0]; c.collisions == 0 && (o.ARN != c.listed[0] || !slices.Equal(o.Aliases, c.listed[1:])) {
				t.Errorf("%s, -estate %q: counted as %s, with the aliases %q", name, estate, o.ARN, o.Aliases)
			}
			if id, err := importID(t, s, live, "shop", c.typeName+".a"); id != c.id {
				t.Errorf("%s: recover finds %q (%v), want %q", name, id, err, c.id)
			}
		}
	}
}

func countClasses(objects []Entry) map[string]int {
	out := map[string]int{}
	for _, o := range objects {
		out[o.Class]++
	}
	return out
}

func TestReplicasWithoutPermissionToCheck(t *testing.T) {
	table := canned.ARN("dynamodb", "table/carts")
	own := canned.OwnershipTags("shop u@here aws_dynamodb_table.a")
	denied := values{replicaRegion + " DescribeTable": "!AccessDeniedException no"}
	const replicated = `,"replica":[{"region_name":"` + replicaRegion + `"}]`
	for name, c := range map[string]struct {
		attributes, replicaTags, problem string
		want                             map[string]int
	}{
		"not in the state": {"", "shop u@here aws_dynamodb_table.a", "allow dynamodb:DescribeTable", map[string]int{Collision: 2}},
		"in the state":     {replicated, "shop old@here aws_dynamodb_table.old", "", map[string]int{InState: 1}},
		"own block":        {replicated, "shop v@here aws_dynamodb_table_replica.a", "", map[string]int{InState: 1, Orphan: 1}},
		"only equal names": {"", "bank v@there aws_dynamodb_table.a", "", map[string]int{InState: 1, Others: 1}},
	} {
		known := state(t, "aws_dynamodb_table.a", `"arn":"`+table+`"`+c.attributes)
		tags := tagsByARN{table: own, replicaOf(table): canned.OwnershipTags(c.replicaTags)}
		s, live := taggedAccount{t, tags, denied}.list(Scope{Known: known})
		got, problems := countClasses(Audit("", Listed{Area{Session: s, Known: known}, live})), strings.Join(live.Problems, "\n")
		if !maps.Equal(got, c.want) || !strings.Contains(problems, c.problem) || c.problem == "" && problems != "" {
			t.Errorf("%s: %v, problems %q", name, got, problems)
		}
	}
}

func TestClusterListedOnlyByResourceID(t *testing.T) {
	tags := tagsByARN{canned.ARN("rds", "cluster:cluster-qk3vw7zt5mhx2jrn4bpy6dsgle"): canned.OwnershipTags("shop u@here aws_rds_cluster.a")}
	known := state(t, "aws_rds_cluster.a",
		`"arn":"`+canned.ARN("rds", "cluster:orders")+`","cluster_resource_id":"cluster-QK3VW7ZT5MHX2JRN4BPY6DSGLE"`)
	s, live := listInOneRegion(t, tags, Scope{Known: known})
	if got := countClasses(Audit("", Listed{Area{Session: s, Known: known}, live})); !maps.Equal(got, map[string]int{Unseen: 1}) {
		t.Errorf("audit: %v", got)
	}
	s, live = listInOneRegion(t, tags, Scope{Estate: "shop"})
	if id, err := importID(t, s, live, "shop", "aws_rds_cluster.a"); id != "" || !strings.Contains(err.Error(), "-state-out") {
		t.Errorf("recover: %q, %v", id, err)
	}
}
