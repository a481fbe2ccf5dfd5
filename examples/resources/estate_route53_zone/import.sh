# By its id, or by its tagged address: estate_route53_zone.example.
tofu import estate_route53_zone.example Z0123456789ABCDEFGHIJ
