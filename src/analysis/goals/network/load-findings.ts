import { formatBandwidth } from '../../../base/units.ts';
import { addAsides, type Fact } from '../../../findings/explanation/explanation.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { tell } from '../../../findings/words/findings.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import type { Facts } from '../../facts/facts.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import { helpWith } from '../../fixes/fixes.ts';
import { explainLinkLoad } from '../../harms/link-load.ts';
import { nameDeployment } from '../../harms/violation.ts';
import type { LoadVerdict } from '../../rules/load-clause.ts';
import type { CheckFindings } from '../../scorecard/check-findings.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { consequence } from '../../wording/words.ts';
import type { RequirementScore } from '../requirements/scores.ts';
import type { LoadCase } from './load-fixes.ts';
import { findLoadFixes, findRouteFixes } from './load-fixes.ts';
import { networkReplay } from './replays.ts';

/** DS3603 and DS3005 for the scores of one goal. What happens even without faults is reported once. */
export function reportLoadMisses(sheet: Sheet, scores: readonly RequirementScore[]): void {
  const misses = scores.flatMap(({ facts, outcome }) =>
    outcome.holds === false && outcome.load ? { facts, load: outcome.load, failure: outcome } : [],
  );
  if (misses.length === 0) return;
  const { facts } = misses[0]!;
  const rules = sheet.card.engine.rulesOf(facts.deployment, null);
  const outcome = rules.evaluate(scores[0]!.requirement);
  const calm = outcome.holds === false && outcome.load ? [{ facts: rules.facts, load: outcome.load, failure: outcome }] : [];
  const select = (isWanted: (miss: LoadCase) => boolean): typeof misses => (calm.some(isWanted) ? calm : misses).filter(isWanted);
  const met = scores.flatMap(({ faults, outcome: each }): Fact[] =>
    faults && each.holds === true && each.load?.busiest
      ? [{ kind: 'load-met', name: faults.name, utilization: each.load.busiest.utilization }]
      : [],
  );
  const reported = sheet.report.use(LoadMisses);
  for (const miss of select(({ load }) => load.isOver)) {
    const { gauge } = miss.load.busiest!;
    if (reported.isNew(miss, gauge) || facts.deployment.goal?.load === 'stated')
      sheet.remarks.findings.push(reported.describeOverload(miss, met));
  }
  for (const miss of select(({ load }) => load.lost !== null)) {
    if (!reported.isNew(miss, 'lost')) continue;
    const search = (trials: FixTrials): Fix[] => findRouteFixes(trials, { ...miss, requirement: scores[0]!.requirement });
    sheet.remarks.findings.push(sheet.report.fixing('lost routes')(search, (fixes) => describeLoss(miss, fixes)));
  }
}

/** The misses of all goals of a system, which share their fixes. */
class LoadMisses {
  private readonly keys = new Set<string>();
  private fixes: readonly Fix[] | undefined;

  constructor(private readonly report: CheckFindings) {}

  isNew({ facts }: LoadCase, what: number | 'lost'): boolean {
    return this.keys.size < this.keys.add(`${facts.model?.name} ${what}`).size;
  }

  describeOverload({ facts, load }: LoadCase, asides: readonly Fact[]): Finding {
    const { kind, utilization, sent, gauge } = load.busiest!;
    const bandwidth = sent.capacity[gauge]!;
    const common = describeMiss(facts, load, asides);
    const needed = formatBandwidth((utilization * bandwidth) / load.limit);
    const search = (trials: FixTrials): readonly Fix[] => {
      this.fixes ??= findLoadFixes(trials, this.report.card);
      return this.fixes;
    };
    return this.report.fixing('link load')(search, (fixes) => ({
      ...common,
      code: 'DS3603',
      help: `The busiest ${kind} needs ${load.limit > 0 ? needed : 'a higher limit'}, or less traffic.`,
      ...(fixes[0] && helpWith([fixes[0]])),
      numbers: { utilisation: utilization, bandwidth },
    }));
  }
}

function describeLoss({ facts, load }: LoadCase, fixes: readonly Fix[]): Finding {
  const { faults, cut, rate } = load.lost!;
  return {
    ...describeMiss(facts, { ...load, faults, cut, isOver: false }, []),
    code: 'DS3005',
    help: `Link them over ${facts.model ? 'a second route' : 'nodes that forward'}.`,
    ...(fixes.length > 0 && helpWith(fixes)),
    numbers: { unrouted: rate },
  };
}

function describeMiss(facts: Facts, load: LoadVerdict, asides: readonly Fact[]): Omit<Finding, 'code'> {
  const { system, deployment, model } = facts;
  return {
    severity: 'error',
    span: deployment.nameSpan,
    ...tell(addAsides({ subject: nameDeployment(system, deployment), ...explainLinkLoad(facts, load) }, asides)),
    ...consequence(deployment, ['stops'], model),
    requirementKind: 'liveness',
    requirementIndex: 0,
    ...(hasFaults(load.faults) && load.cut.length === 0 && { witness: faultSetWitness(system, load.faults) }),
    replay: networkReplay(facts, load, true),
  };
}
