import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { awkwardTexts, fuzz, mutatedBytes } from '../support/mutations.ts';
import { captured } from '../tools/audit/audited.ts';
import { auditedSource, expressions } from '../tools/audit/hcl.ts';

const module = `variable "size" {\n  type = object({ zones = optional(set(string), ["a"]) })\n  nullable = false\n  default = {}\n}
resource "aws_db_instance" "a" {
  for_each = var.size.zones
  multi_az = each.key != "\${local.b}"
  dynamic "timeouts" {\n    for_each = [1]\n    content { a = timeouts.value }\n  }
  lifecycle { ignore_changes = [tags["a"]] }
}
locals { b = <<-END\n  b\n  END\n}
output "arn" { value = try(values(aws_db_instance.a)[*].arn[0], null) }
moved {\n  from = aws_db_instance.b[0]\n  to = aws_db_instance.a["a"]\n}
`;
const call = 'module "m" {\n  source = "./m"\n  count = 2\n  providers = { aws = aws.b }\n  size = { zones = ["a", "b"] }\n}\n';

/** The audit ends without an exception, and all that it reports lies within the files. */
function expectSound(files: Record<string, string>): void {
  const { findings, statements, errors, facts, text } = auditedSource(files);
  expect(text).not.toMatch(/\[object Object\]/);
  const textOf = (uri: string): string => files[uri.replace('file:///repository/', '')] as string;
  for (const { uri, start, end } of [...[...findings, ...statements].map(({ span }) => span), ...facts().map(({ at }) => at)])
    expect(start >= 0 && start <= end && end <= textOf(uri).length).toBe(true);
  for (const { uri, line } of errors) expect(line).toBeLessThanOrEqual(textOf(uri).split(/\r\n?|\n/).length);
}

it("survives damaged files of Terraform's source", async () => {
  await fuzz(mutatedBytes([module, captured('aws/cache/main.tf')]), 1500, (text) => expectSound({ 'main.tf': call, 'm/main.tf': text }));
  await fuzz(mutatedBytes([call]), 500, (text) => expectSound({ 'main.tf': text, 'm/main.tf': module }));
  await fuzz(mutatedBytes(['size = { zones = ["a"] }\n']), 300, (text) => expectSound({ 'main.tf': module, 'terraform.tfvars': text }));
  await fuzz(mutatedBytes(['{"size": {"zones": ["a"]}}']), 300, (text) =>
    expectSound({ 'main.tf': module, 'terraform.tfvars.json': text }),
  );
});

it('survives any expression in the arguments that dsys reads', async () => {
  const samples = [...expressions.map(([text]) => text), ...awkwardTexts.map((text) => JSON.stringify(text))];
  const types = [
    'aws_db_instance',
    'aws_rds_cluster',
    'aws_elasticache_replication_group',
    'aws_msk_cluster',
    'aws_mq_broker',
    'aws_opensearch_domain',
  ];
  const names = `count for_each provider region tags multi_az availability_zone replicate_source_db engine num_cache_clusters
    preferred_cache_cluster_azs number_of_broker_nodes broker_node_group_info deployment_mode cluster_config`.split(/\s+/);
  const values = fc.oneof(fc.constantFrom(...samples), mutatedBytes(samples));
  await fuzz(
    fc.tuple(fc.constantFrom(...types), fc.dictionary(fc.constantFrom(...names), values, { maxKeys: 3 })),
    2000,
    ([type, settings]) => {
      const lines = Object.entries(settings).map(([name, value]) => `${name} = ${value}\n`);
      expectSound({ 'main.tf': `resource "${type}" "a" {\n${lines.join('')}}\n` });
    },
  );
});
