# A warning names the resource that ignore_changes keeps untagged. After `mark -write`, all four can be recovered.

provider "aws" {}

resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }

resource "aws_vpc" "frozen" {
  cidr_block = "10.2.0.0/16"
  lifecycle { ignore_changes = all }
}

resource "aws_eip" "e" {
  for_each = toset(["a", "b"])
  tags     = { Name = each.key }
  lifecycle { ignore_changes = [tags] }
}
