package acceptance

import (
	"strings"
	"testing"
)

const networkAndRole = `
resource "TYPE_vpc" "main" {
  ADDRESS = "estate_vpc.main"
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "shop" }
}

resource "TYPE_subnet" "site" {
  ADDRESS = "estate_subnet.site"
  vpc_id     = TYPE_vpc.main.id
  cidr_block = "10.0.1.0/24"
}

resource "TYPE_route_table" "site" {
  vpc_id = TYPE_vpc.main.id
}

resource "TYPE_route_table_association" "site" {
  subnet_id      = TYPE_subnet.site.id
  route_table_id = TYPE_route_table.site.id
}

resource "TYPE_security_group" "web" {
  ADDRESS = "estate_security_group.web"
  vpc_id = TYPE_vpc.main.id
  name   = "web"
}

resource "TYPE_iam_role" "app" {
  ADDRESS = "estate_iam_role.app"
  name               = "shop-app"
  assume_role_policy = jsonencode({
    Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "TYPE_iam_role_policy" "logs" {
  role   = TYPE_iam_role.app.id
  name   = "logs"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "logs:PutLogEvents", Resource = "*" }] })
}`

func TestImportOfNativeTypes(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		plantDecoys(t, w)
		ctx, old := t.Context(), w.NewWorkspace(w.CLI, t.TempDir())
		startAWS(t, old, bare, AWSBlock(), strings.NewReplacer("TYPE", "aws", "ADDRESS", "#").Replace(networkAndRole))
		old.Apply(ctx).Must(t)
		want := map[string]string{}
		for address, id := range ids(t, old) {
			want[strings.Replace(address, "aws_", "estate_", 1)] = id
		}
		want["estate_route_table_association.site"] = want["estate_subnet.site"]

		start(t, w, "shop", strings.NewReplacer("TYPE", "estate", "ADDRESS", "tofu_address").Replace(networkAndRole))
		readOnly(t, w, 1, "terraform-provider-estate import >> "+importsFile).MustSay(t, "2 found, 5 need a decision")
		uncomment(t, w, "estate_vpc.main", want["estate_vpc.main"])
		readOnly(t, w, 0, "terraform-provider-estate import >> "+importsFile)
		w.Apply(ctx).Must(t).MustSay(t, "7 imported, 0 added")
		mustHaveIDs(t, w, want)
		w.Plan(ctx).MustBeEmpty(t)
	})
}
