import {
  to = estate_s3_bucket_public_access_block.example
  identity = {
    bucket = "example"
  }
}
