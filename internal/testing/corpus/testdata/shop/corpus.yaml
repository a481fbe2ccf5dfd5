root: live
account: "444444444444"
region: eu-west-1
profiles:
  shop: "111111111111"
  states: "333333333333"
backend_config:
  key: shop.tfstate
workspace: production
imports:
  aws_sns_topic.alerts: arn:aws:sns:eu-west-1:111111111111:alerts
left_out:
  - {what: Two resources that only this count shows, instances: 2}
