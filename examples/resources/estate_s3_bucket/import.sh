# By its name, or by its tagged address: estate_s3_bucket.example.
tofu import estate_s3_bucket.example example-organization
