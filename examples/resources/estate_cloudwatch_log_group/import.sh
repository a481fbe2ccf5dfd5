# By its name, or by its tagged address: estate_cloudwatch_log_group.example.
tofu import estate_cloudwatch_log_group.example /example/application
