// Terraform's source is evaluated into resources, which the rules for plans judge. What can't be evaluated is never said to survive.
import { expect, test } from 'vitest';
import { SourceInventory } from '../../../src/tools/audit/sources/inventory.ts';
import { audited, captured } from './audited.ts';
import { auditedSource } from './hcl.ts';

const database = (lines: string, name: string = 'db'): string =>
  `resource "aws_db_instance" "${name}" {\n  backup_retention_period = 7\n  ${lines}\n}\n`;
const main = (text: string) => auditedSource({ 'main.tf': text });
const survivors = ({ assessed }: ReturnType<typeof main>): string[] =>
  assessed.flatMap(({ cluster, survived }) => (survived.length > 0 ? cluster.name : []));
const standby = `variable "standby" { default = true }\n${database('multi_az = var.standby')}`;

test('the source of the captured plan gets the verdicts of that plan', () => {
  const source = auditedSource({ 'main.tf': captured('aws/main.tf'), 'cache/main.tf': captured('aws/cache/main.tf') });
  const verdicts = ({ lines }: typeof source): string[] => lines.filter((line) => /^(error|warning|holds|risk)/.test(line)).sort();
  // The plan loses the length of this cluster's list of subnets, which the source shows.
  const isSix = (line: string): boolean => line.includes('defaults["six"]');
  expect(verdicts(source).filter((line) => !isSix(line))).toEqual(verdicts(audited(captured('aws-plan.txt'))));
  expect(verdicts(source).find(isSix)).toMatch(/^holds/);
  expect(verdicts(source).length).toBeGreaterThan(5);
});

test('count, for_each and modules give the addresses of a plan', () => {
  const result = auditedSource({
    'main.tf': `module "shop" {\n source = "./db"\n for_each = { live = true, test = false }\n standby = each.value\n}
      module "none" {\n source = "example/remote/aws"\n count = 0\n}
      ${database('count = 2\n multi_az = count.index == 1 ? "true" : "false"')}`,
    'db/main.tf': standby,
  });
  expect(survivors(result)).toEqual(['aws_db_instance.db[1]', 'module.shop["live"].aws_db_instance.db']);
  expect(result.findings.map(({ deployment }) => deployment)).toEqual(['aws_db_instance.db[0]', 'module.shop["test"].aws_db_instance.db']);
  expect(result.text).not.toContain('not-checked');
});

test('a sensitive variable is never printed, and a password changes no verdict', () => {
  const secret = 'variable "secret" {\n default = "hunter2"\n sensitive = true\n}\n';
  expect(survivors(main(secret + database('multi_az = true\n password = var.secret')))).toEqual(['aws_db_instance.db']);
  const { text } = main(secret + database('for_each = toset([var.secret])\n multi_az = false'));
  expect(text).toContain('`var.secret`, which is sensitive');
  expect(text).not.toContain('hunter2');
});

test('a finding is on the line that sets the value', () => {
  const files = { 'main.tf': 'variable "ha" {}\nmodule "db" {\n source = "./db"\n standby = var.ha\n}', 'db/main.tf': standby };
  const { findings } = auditedSource({ ...files, 'terraform.tfvars': '\nha = false' });
  expect(findings.map(({ span }) => span)).toEqual([{ uri: 'file:///repository/terraform.tfvars', start: 1, end: 11 }]);
});

test('later files of variables win, and one that may not apply makes its variables unknown', () => {
  const files = { 'main.tf': standby, 'terraform.tfvars': 'standby = true', 'a.auto.tfvars.json': '{"standby": false}' };
  expect(survivors(auditedSource(files))).toEqual([]);
  const both = { ...files, 'envs/live.tfvars': 'standby = true', 'envs/test.tfvars': 'standby = false' };
  expect(auditedSource(both).lines).toEqual([expect.stringMatching(/^not-checked: .*`live.tfvars` may set; name the `.tfvars` file/)]);
  expect(survivors(auditedSource(both, 'envs/live.tfvars'))).toEqual(['aws_db_instance.db']);
  expect(survivors(auditedSource(both, 'envs/test.tfvars'))).toEqual([]);
});

test('a default is an assumption, and an override file replaces it', () => {
  expect(main(standby).text).toMatch(/assumed: no `-var`.* default of `var.standby`/);
  expect(survivors(auditedSource({ 'main.tf': standby, 'a_override.tf': 'variable "standby" { default = false }' }))).toEqual([]);
});

test.each([
  [`variable "ha" {}\n${database('multi_az = var.ha')}`, /`var.ha`, which has no value; set it in a `.tfvars` file/],
  [database('multi_az = data.aws_ssm_parameter.ha.value'), /the data source `aws_ssm_parameter`.*`terraform show -json PLAN`/],
  [database('multi_az = terraform.workspace == "live"'), /the workspace/],
  [database('multi_az = fileexists("live")'), /the function `fileexists`/],
  [database('multi_az = true\n lifecycle { ignore_changes = [multi_az] }'), /`ignore_changes`/],
  [database('multi_az = 3'), /isn't a boolean/],
  [database('multi_az = true\n count = length(data.a.b.c)'), /its number of instances depends on/],
  [database('multi_az = true\n count = 1001'), /limit of 1000/],
  [`locals {\n a = local.b\n b = local.a\n}\n${database('multi_az = local.a')}`, /a cycle of references/],
  [`module "m" { source = "git::https://example.com/m" }\n${database('multi_az = module.m.ha')}`, /`module.m`, which wasn't read/],
  ['resource "aws_db_instance" "db" { backup_retention_period = data.a.b.c }', /the backups of `aws_db_instance.db`/],
  ['module "m" { source = "../elsewhere" }', /outside the repository/],
  ['module "m" { source = "./missing" }', /a folder without `.tf` files/],
])('case %# is not checked, with the reason', (text, reason) => {
  const result = main(text);
  expect(survivors(result)).toEqual([]);
  expect(result.lines.filter((line) => line.startsWith('not-checked')).join('\n')).toMatch(reason);
});

test.each([
  ['bad.tf', ['aws_db_instance.db']],
  ['terraform.tfvars', []],
  ['override.tf', []],
])('an invalid %s gets one message, and leaves %j', (name, judged) => {
  const result = auditedSource({ 'main.tf': standby, [name]: 'a = 1\nb = = 2\n' });
  expect(result.errors.map(({ uri, line }) => `${uri}:${line}`)).toEqual([`file:///repository/${name}:2`]);
  expect(survivors(result)).toEqual(judged);
});

test('a cycle of modules gets one message, and the rest is judged', () => {
  const result = auditedSource({
    'a/main.tf': `module "b" { source = "../b" }\n${standby}`,
    'b/main.tf': 'module "a" { source = "../a" }',
  });
  expect(result.lines.filter((line) => line.startsWith('not-checked'))).toEqual([expect.stringMatching(/`module.b.module.a`.* cycle/)]);
  expect(survivors(result)).toEqual(['aws_db_instance.db']);
});

test('nesting, instances and values are limited', () => {
  const chain = (length: number, lines: string) =>
    Object.fromEntries(Array.from({ length }, (_, at) => [`m${at}/main.tf`, `module "m" {\n source = "../m${at + 1}"\n ${lines}\n}`]));
  expect(survivors(auditedSource({ ...chain(16, ''), 'm16/main.tf': standby }))).toHaveLength(1);
  expect(auditedSource({ ...chain(17, ''), 'm17/main.tf': standby }).text).toContain('more than 16 levels');
  expect(auditedSource({ ...chain(4, 'count = 1000'), 'm4/main.tf': '' }).text).toContain('more than 20000 instances');
  for (const step of ['[@, @]', '"${@}${@}"', '[@]']) {
    const locals = Array.from({ length: 3000 }, (_, at) => `a${at + 1} = ${step.replaceAll('@', `local.a${at}`)}\n`);
    const ascending = locals.map((_, at) => `length(local.a${at + 1})`);
    const text = `locals {\n a0 = "x"\n${locals.join('')}}\n${database(`multi_az = length(flatten([${ascending}, local.a3000])) > 0`)}`;
    expect(main(text).text, step).toContain('too large or too deeply nested');
  }
});

test('references lead through modules, and providers give the regions', () => {
  const { text, facts } = auditedSource({
    'main.tf': `locals { away = "us-east-1" }
      provider "aws" { region = "eu-west-1" }
      provider "aws" {\n alias = "away"\n region = local.away\n}
      module "main" { source = "./db" }
      module "copy" {\n source = "./db"\n providers = { aws = aws.away }\n original = module.main.arn\n}`,
    'db/main.tf': `variable "original" { default = null }
      output "arn" { value = try(aws_db_instance.db[0].arn, null) }
      ${database('count = 1\n replicate_source_db = var.original')}`,
  });
  expect(facts().map(({ instances, replicates }) => [instances?.placement.region, replicates?.of])).toEqual([
    ['eu-west-1', null],
    ['us-east-1', 'module.main.aws_db_instance.db[0]'],
  ]);
  expect(text).toMatch(/if eu-west-1 fails, someone promotes `module.copy.* in us-east-1 .*; it has no standby$/m);
});

test('dynamic blocks count, and one that is unknown is no default', () => {
  const domain = (items: string): string => `resource "aws_opensearch_domain" "logs" {
    dynamic "cluster_config" {\n for_each = ${items}\n iterator = it
      content {\n instance_count = it.value\n zone_awareness_enabled = true\n zone_awareness_config { availability_zone_count = 3 }\n}\n}\n}`;
  expect(survivors(main(domain('["3"]')))).toHaveLength(2);
  expect(main(domain('data.a.b.c')).lines).toEqual([expect.stringMatching(/^not-checked/)]);
});

test('a source that may be in an unread part is unknown, not missing', () => {
  const inventory = new SourceInventory(main(`module "m" { source = "a/b/aws" }\n${database('count = data.a.b.c')}`).facts());
  const doubts = (address: string): number[] => inventory.matching(address).map((each) => each.doubts.length);
  expect(['module.m.aws_db_instance.a', 'aws_db_instance.db[0]', 'module.mm.aws_db_instance.a'].map(doubts)).toEqual([[1], [1], []]);
});
