# A destroy from an outdated state spares the bucket and also its public access block.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_s3_bucket" "b" { bucket = "shop-data-111122223333" }

resource "aws_s3_bucket_public_access_block" "b" {
  bucket            = aws_s3_bucket.b.id
  block_public_acls = true
}
