provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "unused"
  secret_key                  = "unused"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true
  max_retries                 = 1
  # Planning a domain asks for its compatible versions, and goes on after an error.
  endpoints {
    opensearch = "http://127.0.0.1:8099"
  }
}

resource "terraform_data" "later" {}

resource "aws_db_instance" "single" {
  instance_class = "db.t3.micro"
}
resource "aws_db_instance" "standby" {
  instance_class = "db.t3.micro"
  multi_az       = true
}
resource "aws_db_instance" "pending" {
  instance_class = "db.t3.micro"
  multi_az       = terraform_data.later.id != ""
}

resource "aws_rds_cluster" "spread" {
  engine = "aurora-postgresql"
}
resource "aws_rds_cluster_instance" "spread" {
  for_each           = toset(["eu-west-1a", "eu-west-1b"])
  cluster_identifier = aws_rds_cluster.spread.id
  engine             = "aurora-postgresql"
  instance_class     = "db.r6g.large"
  availability_zone  = each.key
}
resource "aws_docdb_cluster" "open" {}
resource "aws_docdb_cluster_instance" "open" {
  count              = 2
  cluster_identifier = aws_docdb_cluster.open.id
  instance_class     = "db.r6g.large"
}

module "cache" {
  source   = "./cache"
  for_each = { manual = false, automatic = true }
  failover = each.value
}

resource "aws_msk_configuration" "strict" {
  name              = "strict"
  server_properties = "default.replication.factor = 3\nmin.insync.replicas = 3\n"
}
resource "aws_msk_cluster" "strict" {
  cluster_name           = "strict"
  kafka_version          = "3.8.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = ["a", "b", "c"]
    security_groups = []
  }
  configuration_info {
    arn      = aws_msk_configuration.strict.arn
    revision = aws_msk_configuration.strict.latest_revision
  }
}
resource "aws_msk_cluster" "defaults" {
  for_each               = { three = 3, six = 6 }
  cluster_name           = each.key
  kafka_version          = "3.8.x"
  number_of_broker_nodes = each.value
  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = [for zone in ["a", "b", "c"] : "${terraform_data.later.id}${zone}"]
    security_groups = []
  }
}

resource "aws_mq_broker" "queue" {
  for_each           = { single = null, cluster = "CLUSTER_MULTI_AZ" }
  broker_name        = each.key
  engine_type        = "RabbitMQ"
  engine_version     = "3.13"
  host_instance_type = "mq.m5.large"
  deployment_mode    = each.value
  user {
    username = "unused"
    password = "unused-in-a-plan"
  }
}

resource "aws_opensearch_domain" "small" {
  domain_name = "small"
}
resource "aws_opensearch_domain" "two_zones" {
  for_each    = { shared = false, dedicated = true }
  domain_name = each.key
  cluster_config {
    instance_count           = 4
    zone_awareness_enabled   = true
    dedicated_master_enabled = each.value
    dedicated_master_count   = 3
  }
}
