# By the name of the bucket.
tofu import estate_s3_bucket_public_access_block.example example
