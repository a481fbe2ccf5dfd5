# A tag update of the template, the stack or the VPC would replace its dependents. Setting an estate replaces nothing,
# and the plan is empty after `mark -write`.

resource "aws_launch_template" "t" {
  name          = "tta"
  image_id      = "ami-03cf127a"
  instance_type = "t3.micro"
}

resource "aws_instance" "i" {
  ami = "ami-03cf127a"
  launch_template {
    id      = aws_launch_template.t.id
    version = aws_launch_template.t.latest_version
  }
}

resource "aws_cloudformation_stack" "s" {
  name          = "s"
  template_body = jsonencode({ Resources = { V = { Type = "AWS::EC2::VPC", Properties = { CidrBlock = "10.9.0.0/16" } } }, Outputs = { V = { Value = { Ref = "V" } } } })
}

resource "aws_subnet" "n" {
  vpc_id     = aws_cloudformation_stack.s.outputs["V"]
  cidr_block = "10.9.1.0/24"
}

resource "aws_vpc" "v" { cidr_block = "10.8.0.0/16" }

data "aws_vpc" "v" { id = aws_vpc.v.id }

resource "aws_subnet" "d" {
  vpc_id     = aws_vpc.v.id
  cidr_block = cidrsubnet(data.aws_vpc.v.cidr_block, 8, 1)
}
