# AWS does not return generate_secret, so after a bare import the plan replaces the client.
resource "aws_cognito_user_pool" "this" {
  name = "customers"
}

resource "aws_cognito_user_pool_client" "this" {
  name            = "web"
  user_pool_id    = aws_cognito_user_pool.this.id
  generate_secret = true
}
