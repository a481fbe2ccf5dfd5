# By its name, or by its tagged address: estate_iam_role.example.
tofu import estate_iam_role.example example
