provider "aws" {
  region = "eu-west-1"
}

provider "aws" {
  alias  = "us"
  region = "us-east-1"
}

resource "aws_db_instance" "orders" {
  identifier = "orders"
  multi_az = true # orders
  backup_retention_period = 7
}

resource "aws_db_instance" "orders_us" {
  provider = aws.us
  replicate_source_db = aws_db_instance.orders.arn
}

resource "aws_db_instance" "invoices" {
  multi_az = true
  backup_retention_period = 7 # invoices
}
