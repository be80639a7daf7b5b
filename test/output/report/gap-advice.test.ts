import { expect, test } from 'vitest';
import { checkGapNames, gapId } from '../../../src/findings/gap-names.ts';
import { adviseOnGap } from '../../../src/output/report/gap-advice.ts';
import { notCheckedIn } from '../../../src/pipeline/summary.ts';
import { check } from '../../analysis/engine/commands.ts';

/** Their own sentences name the line or the command. */
const selfExplaining = `proofs skipped-runs programs dead-links unsynced-writes no-requirements no-liveness no-safety deaf-member cut-links
  untested-properties quorum-overlap declared-capacity missing-size endless-wait downtime-externals downtime-switch unstated-relays
  omitting-relays`;

/** Generated runs decide these, and their obstacle has the advice. */
const leftToRuns = 'measured-goal uncovered-attribute uncovered-fault unread-path connections';

/** Limits of the analysis, and gaps with several causes, which no single line closes. */
const withoutLine = `errors blocked-runs work-limit change moving-attacker undecided-promise
  undecided-requirement byzantine-relays member-dependencies
  temporary-stops chosen-nodes shard-compromise product-limit quorum-survival unknown-load
  unread-data silenced-clients service-stop service-restart service-sequence service-fault service-partition service-load
  load-goal downtime-goal recovery-goal external-partition passive-capacity downtime-risks availability-goal
  availability-inputs availability-risks spread-estimate flow-control partial-reach exceeded-budget other-draws unused-value
  relay-costs`;

test('every gap names the line that would check it, if there is one', () => {
  const silent = checkGapNames.filter((name) => adviseOnGap(gapId(name, ['a'])) === null);
  expect(silent.toSorted()).toEqual(`${selfExplaining} ${leftToRuns} ${withoutLine}`.split(/\s+/).sort());
});

test.each([
  ['no-faults', ''],
  ['node-failure', 'faults F { crash 1 of db[0] }'],
  ['node-failure', 'node web  node api[2]  service Shop { needs web, api }  faults F { crash 1 of db }'],
  ['zone-outage', 'faults F { outage 1 of [a] }  faults G { crash 1 of db }'],
  ['domain-failure', 'domain rack = db[0]  faults F { crash 1 of db }'],
])('the line for %s closes it', (name, lines) => {
  const findGap = (added: string) => {
    const { checked } = check(`import Etcd from "dsys/products"
      system S { zone a, b, c  node db[3] in [a, b, c]  run Etcd on db  ${lines}  ${added} }`);
    return notCheckedIn(checked, 'apart').find(({ gap }) => gap.name === name)?.gap;
  };
  const line = adviseOnGap(findGap('')!)!.split('`').at(-2)!;
  expect(findGap(name === 'no-faults' ? line : `faults More { ${line} }`)).toBeUndefined();
});
