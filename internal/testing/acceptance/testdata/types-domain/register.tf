resource "aws_route53domains_domain" "this" {
  domain_name       = "example.com"
  duration_in_years = 2
  admin_contact {
    address_line_1 = "1 Main Street"
    city           = "Seattle"
    contact_type   = "PERSON"
    country_code   = "US"
    email          = "owner@example.com"
    first_name     = "A"
    last_name      = "B"
    phone_number   = "+1.2065550100"
    state          = "WA"
    zip_code       = "98101"
  }
  registrant_contact {
    address_line_1 = "1 Main Street"
    city           = "Seattle"
    contact_type   = "PERSON"
    country_code   = "US"
    email          = "owner@example.com"
    first_name     = "A"
    last_name      = "B"
    phone_number   = "+1.2065550100"
    state          = "WA"
    zip_code       = "98101"
  }
  tech_contact {
    address_line_1 = "1 Main Street"
    city           = "Seattle"
    contact_type   = "PERSON"
    country_code   = "US"
    email          = "owner@example.com"
    first_name     = "A"
    last_name      = "B"
    phone_number   = "+1.2065550100"
    state          = "WA"
    zip_code       = "98101"
  }
}
