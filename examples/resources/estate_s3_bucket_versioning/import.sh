# By the name of the bucket.
tofu import estate_s3_bucket_versioning.example example
