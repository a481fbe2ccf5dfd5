# By its ARN or its name, or by its tagged address: estate_iam_policy.example.
tofu import estate_iam_policy.example arn:aws:iam::123456789012:policy/example
