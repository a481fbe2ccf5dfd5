list "estate_route53_zone" "all" {
  provider         = estate
  include_resource = true
}
