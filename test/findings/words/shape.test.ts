// Every harm in the shipped files and in generated systems follows the rules of rules.ts, and its picture agrees with it.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEdits } from '../../../src/findings/edits.ts';
import type { Finding } from '../../../src/findings/finding.ts';
import { outcomeNames } from '../../../src/findings/outcomes.ts';
import { headlineOf } from '../../../src/findings/words/findings.ts';
import { hiddenParameters } from '../../../src/language/model/product.ts';
import type { System } from '../../../src/language/model/system.ts';
import { briefFindings } from '../../../src/output/report/brief-findings.ts';
import { briefStatements } from '../../../src/output/report/brief-statements.ts';
import { systemLines } from '../../../src/output/report/system-lines.ts';
import type { CheckReport } from '../../../src/pipeline/api.ts';
import { withSharedCausesOnce } from '../../../src/pipeline/shared-causes.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { listContradictions } from '../../output/diagram/contradictions.ts';
import { checkedFile } from '../../support/library.ts';
import { listFiles, readWithErrors, shippedFiles } from '../../support/shipped-harms.ts';
import { casesOf, scaleToSample } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';
import { judgeFinding, listWords, readProse } from './rules.ts';

const root = new URL('../../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), 'utf8');

const keywords = listFiles('src/language/frontend/grammar', '.langium').flatMap((path) => read(path).match(/'\w+'/g) ?? []);
const builtIns = ['built-ins', 'calculations'].flatMap((page) => read(`docs/reference/${page}.md`).match(/^(\| |#+ )`[^`]+`/gm) ?? []);
const language = new Set([...keywords, ...builtIns, ...outcomeNames, 'dsys check fix analyze verbose NAME PLACE'].flatMap(listWords));

function listPublicNames({ protocols, deployments, nodes }: System): string[] {
  const ofProtocols = protocols.flatMap((protocol) => {
    const { parameters, operations, roles, events, uses } = protocol;
    const hidden = hiddenParameters(protocol);
    return [...parameters, ...operations, ...roles, ...events, ...uses].map(({ name }) => name).filter((name) => !hidden.includes(name));
  });
  // A map names its nodes, and a product its roles.
  return [
    ...ofProtocols.flatMap(listWords),
    ...nodes.flatMap(({ name }) => listWords(name)),
    // So does a part of the library with its deployments.
    ...deployments.flatMap(({ called }) => (called.includes('.') ? listWords(called) : [])),
    ...deployments.flatMap(({ roles }) => roles.map(({ implied = '' }) => implied)),
  ];
}

function judgeWords({ systems, text }: CheckReport): string[] {
  return systems.flatMap(({ system, findings }) => {
    if (!system) return [];
    const known = new Set([...listWords(text), ...listPublicNames(system)]);
    const all = new Set([...findings, ...briefFindings(withSharedCausesOnce(findings))]);
    return [...all].flatMap((finding) => judgeFinding(finding, system, text, (word) => known.has(word) || language.has(word)));
  });
}

function judgeSummary(report: CheckReport): string[] {
  const statements = briefStatements(summaryOf(report, { scenarios: 'skipped' }), false);
  const lines = [...Map.groupBy(statements, ({ subject }) => subject)].flatMap(([system, own]) =>
    systemLines(own, { system: `${system}`, path: null, isAlone: true }),
  );
  return lines.flatMap(({ text }) => (text.length > 300 ? `long line: ${text}` : []));
}

const listHarms = ({ findings }: CheckReport) => findings.filter(({ explanation }) => explanation);

/** With Chinese names, it says the same. A name that a protocol also uses stays. */
function judgeRenamed(path: string, report: CheckReport): string[] {
  const { text } = report;
  const models = report.systems.flatMap(({ system }) => system ?? []);
  const kept = new Set([...language, ...listWords(text.match(/^import .*|"[^"\n]*"|\w+:|\w*\.\w+|<\w+>/gm)?.join() ?? '')]);
  const declared = models.flatMap((system) => [system, ...system.groups, ...system.zones, ...system.services, ...system.faultModels]);
  const names = [...new Set(declared.map(({ name }) => name))].filter((name) => !kept.has(name)).sort();
  const renamed = text.replace(/(?<![\w/.])[A-Za-z]\w*/g, (word) =>
    names.includes(word) ? `名${String.fromCharCode(0x4e00 + names.indexOf(word))}` : word,
  );
  // The name of a new zone depends on the existing ones.
  const say = (checked: CheckReport) =>
    listHarms(checked).map((finding) =>
      readProse({ ...finding, ...(finding.fixes && { help: undefined, fixes: [] }) }, checked.text).join(' | '),
    );
  const other = checkedFile(path, renamed);
  expect(other.ownFindings.filter(({ severity }) => severity === 'error').map(headlineOf)).toEqual([]);
  const back = say(other).map((line) => line.replace(/名(.)/g, (_, sign) => names[sign.charCodeAt(0) - 0x4e00]!));
  return say(report).flatMap((line, at) => (line === back[at] ? [] : `renamed: ${line}\n  became: ${back[at]}`));
}

/** A preferred fix removes its finding, and adds no error. */
function judgeFixes(path: string, report: CheckReport): string[] {
  const listErrors = ({ systems }: CheckReport, at: number) => systems[at]!.findings.filter(({ severity }) => severity === 'error');
  const identify = ({ code, service, deployment, faultModel, requirementIndex }: Finding) =>
    `${code} ${service} ${deployment} ${faultModel} ${requirementIndex}`;
  const tell = (finding: Finding) => `${identify(finding)} ${finding.message}`;
  return report.systems.flatMap(({ findings }, at) => {
    const finding = findings.find(({ explanation, fixes }) => explanation && fixes?.some(({ preferred }) => preferred));
    const fix = finding?.fixes?.find(({ preferred }) => preferred);
    if (!finding || !fix) return [];
    const fixed = checkedFile(path, withEdits(report.text, fix.edits));
    const broken = new Set(listErrors(report, at).map(({ service, deployment }) => service ?? deployment));
    // The callers of what stopped had stopped with it, which hid their own errors.
    const stopped = listErrors(report, at).flatMap(({ outcomes, faultModel }) => (outcomes?.includes('stops') ? [faultModel] : []));
    const wasHidden = ({ caller, faultModel }: Finding) => caller && stopped.includes(faultModel);
    const added = listErrors(fixed, at).filter((each) => !broken.has(each.service ?? each.deployment) && !wasHidden(each));
    // A fix that says that it isn't enough may leave the same harm, but not with the same cause.
    const hasSameCause = ({ explanation }: Finding) => JSON.stringify(explanation?.facts) === JSON.stringify(finding.explanation?.facts);
    const left = fixed.systems[at]!.findings.filter((each) => tell(each) === tell(finding) && (!fix.isInsufficient || hasSameCause(each)));
    return [...added, ...left].map((each) => `after "${fix.title}": ${headlineOf(each)}`);
  });
}

function judge(path: string, text: string): string[] {
  const report = checkedFile(path, text);
  const complaints = [...judgeWords(report), ...judgeSummary(report), ...listContradictions(report)];
  if (listHarms(report).length > 0) complaints.push(...judgeRenamed(path, report), ...judgeFixes(path, report));
  return [...new Set(complaints)];
}

test.each([...shippedFiles, ...listFiles('test/findings/words/inputs', '.dsys')])('%s', (path) => {
  // As errors, the findings that the file expects get their fixes.
  expect(judge(path, readWithErrors(path))).toEqual([]);
});

test('a deployment without a working leader has no load to tell', () => {
  const text = `import Etcd from "dsys/products"
    system S {
      zone us  node replica[2] in us (capacity: 132/s)  run Etcd as db on replica  faults Worse { outage 1 of [us] }
      workload users { call Shop with (rate: 40/s) }
      service Shop { needs db }  service Ledger { needs db }  dependencies of db { needs Ledger }
    }`;
  expect(judge('generated.dsys', text)).toEqual([]);
});

test.each(['Ledger', 'atleast(2, [Ledger, Vault])'])('the picture fails what closes a restart cycle through `needs %s`', (need) => {
  const text = `import Etcd from "dsys/products"
    system S { node web  external Vault  run Etcd as db on web  service Ledger { needs db }  dependencies of web { needs ${need} } }`;
  expect(judge('generated.dsys', text)).toEqual([]);
});

test('generated systems', async () => {
  await fc.assert(
    fc.property(drafts, (design) => {
      expect(judge('generated.dsys', textOf(design)), textOf(design)).toEqual([]);
    }),
    casesOf(scaleToSample(3000)),
  );
});
