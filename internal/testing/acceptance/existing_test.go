package acceptance

import (
	"strings"
	"testing"
)

// lived has objects with tags and without, of hashicorp/aws alone.
const lived = `
resource "aws_vpc" "a" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "a" }
}

resource "aws_internet_gateway" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_security_group" "a" {
  for_each = toset(["in", "out"])
  name     = each.key
  vpc_id   = aws_vpc.a.id
}

resource "aws_eip" "a" {
  count  = 2
  domain = "vpc"
}

resource "aws_iam_role" "a" {
  name               = "lived"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }] })
}

resource "aws_iam_role_policy_attachment" "a" {
  role       = aws_iam_role.a.name
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}

resource "aws_iam_role_policy" "a" {
  name   = "own"
  role   = aws_iam_role.a.id
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "aws_iam_user" "a" {
  name = "lived"
}

resource "aws_sns_topic" "a" {
  name = "lived"
}

resource "aws_dynamodb_table" "a" {
  name         = "lived"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"
  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_cloudwatch_log_group" "a" {
  name = "lived"
}

resource "aws_cloudwatch_log_stream" "a" {
  name           = "one"
  log_group_name = aws_cloudwatch_log_group.a.name
}

resource "aws_kms_key" "a" {
  description = "lived"
}

resource "aws_kms_alias" "a" {
  name          = "alias/lived"
  target_key_id = aws_kms_key.a.key_id
}

module "net" {
  source     = "./net"
  vpc_id     = aws_vpc.a.id
  gateway_id = aws_internet_gateway.a.id
}
`

const livedNet = `
variable "vpc_id" {
  type = string
}

variable "gateway_id" {
  type = string
}

resource "aws_subnet" "a" {
  vpc_id     = var.vpc_id
  cidr_block = "10.0.1.0/24"
}

resource "aws_route_table" "a" {
  vpc_id = var.vpc_id
}

resource "aws_route" "out" {
  route_table_id         = aws_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = var.gateway_id
}

resource "aws_route_table_association" "a" {
  subnet_id      = aws_subnet.a.id
  route_table_id = aws_route_table.a.id
}
`

// TestExistingEstate marks what hashicorp/aws alone has made, loses the state, and has it back: no plan ever shows a change.
func TestExistingEstate(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.Write("net/main.tf", livedNet))
		startAWS(t, w, bare, AWSBlock("ignore_tags {\n    key_prefixes = [\"tofu-\"]\n  }"), lived)
		w.Apply(ctx).Must(t)
		before := ids(t, w)
		if len(before) != 20 {
			t.Fatalf("%d objects are made", len(before))
		}

		commands := *w
		commands.CLI.Path = w.program(own)
		commands.Run(ctx, "mark", "-estate", "shop", "-write").Must(t)
		w.Plan(ctx).MustBeEmpty(t)
		commands.Run(ctx, "audit").Must(t)

		must(t, w.ForgetState())
		blocks := commands.Run(ctx, "recover", "-estate", "shop").Must(t).Stdout
		if n := strings.Count(blocks, "import {"); n != len(before) {
			t.Fatalf("%d import blocks, want %d:\n%s", n, len(before), blocks)
		}
		must(t, w.Write("recovered.tf", blocks))
		mark := w.Proxy.Mark()
		w.Apply(ctx).Must(t)
		w.MustNotWrite(t, mark)
		w.Plan(ctx).MustBeEmpty(t)
		if after := ids(t, w); len(after) != len(before) {
			t.Errorf("the state held %v and holds %v", before, after)
		}
	})
}
