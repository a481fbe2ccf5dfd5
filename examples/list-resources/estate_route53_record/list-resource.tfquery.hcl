list "estate_route53_record" "all" {
  provider         = estate
  include_resource = true
}
