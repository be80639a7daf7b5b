import { readValidators, wholeSet } from '../../../../src/readers/import/validators.ts';
import { writeValidators } from '../../../../src/readers/import/write-validators.ts';

export const crash = 'crash 1 of s';
export const zoneLoss = 'outage 1 of [a, b, c]';

/** A system whose members `s` are in the listed zones. */
export function cluster(run: string, zones: string, faults: string, change: string, more = ''): string {
  return `import ${/^\w+/.exec(run)?.[0]} from "dsys/products"
system S {
  zone a, b, c, d, e, f
  node s[${zones.split(',').length}] in [${zones}]
  faults F { ${faults} }
  run ${run}${run.includes(' on ') ? '' : ' on s'}
  ${more}
  change C {
    ${change}
  }
}
`;
}

const replace = 'node fresh in c  goal s[0..1] + fresh';

/** The cases of the design note. Consul gives a vote only to a server that has caught up, so it needs no separate promotions. */
export const sixCases = {
  'replace one of 3, a crash': cluster('Etcd', 'a, b, c', crash, replace),
  'the same without learners': cluster('Etcd(max_learners: 0)', 'a, b, c', crash, replace),
  'replace one of 3, a zone': cluster('Etcd', 'a, b, c', zoneLoss, `node others[2] in [a, b]  ${replace}`),
  'the same with a spare in a fourth zone': cluster('Consul', 'a, b, c', zoneLoss, `node spare in d  ${replace}`),
  'grow from 3 to 5, a zone': cluster('Etcd', 'a, b, c', zoneLoss, 'node more[2] in [a, b]  goal s + more'),
  'move 5 to other zones': cluster('Consul', 'a, a, b, b, c', zoneLoss, 'node fresh[5] in [d, d, e, e, f]  goal fresh'),
};

export const sevenMembers = cluster('Etcd', 'a, b, c, a, b, c, a', zoneLoss, 'node fresh[7] in [d, e, f]  goal fresh');

/** 150 validators with different stakes at 12 providers, as `dsys import validators` writes them. */
export function importedChain(change: string | null): string {
  const rows = Array.from({ length: 150 }, (_, at) => `v${at},${Math.round(4e6 / (at + 8))},host${at % 12}`);
  const text = writeValidators(wholeSet([readValidators(['name,stake,provider', ...rows].join('\n'))]), 'validators.csv');
  return change === null ? text : text.replace(/\}\s*$/, `  change C {\n${change}\n  }\n}\n`);
}

/** Steps for `importedChain`, of which the fourth gives the largest validator this stake. */
export const tenSteps = (stake: number): string => `
    node fresh
    node newcomer (stake: 200000)
    domain provider host3 = fresh
    domain provider elsewhere = newcomer
    move validator[5] to fresh
    set stake = ${stake} on validator[0]
    add newcomer as learner
    promote newcomer
    remove validator[148..149]
    set stake = 100000 on validator[2]
    restart validator[1]`;
