import { newZones } from '../../analysis/fixes/new-zones.ts';
import { acceptHead } from '../../analysis/harms/accept-lines.ts';
import type { Span } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { withEdits } from '../../findings/edits.ts';
import type { Finding, Fix, TextEdit } from '../../findings/finding.ts';
import type { Proposal } from '../../findings/repair.ts';
import { isDomain } from '../../language/model/domains.ts';
import type { NodeGroup, System, Zone } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { thorough } from '../api.ts';
import { checkSystem } from '../check.ts';
import type { Stopper, Version } from './trials.ts';
import { hasProblem, type Subject, type Trials } from './trials.ts';

/* What a repair can't apply, because only the user knows whether it can be had: further zones, or another assumption. */

/** Some proposals, and the text with them. */
export interface Addition {
  readonly proposals: readonly Proposal[];
  readonly text: string;
}

const mostNewZones = 3;

/** The preferred quick fixes of the errors. They also know changes that are no decisions, such as links. */
export function listQuickFixes({ checked: { code } }: Version, stopper?: Stopper): { readonly error: Finding; readonly fix: Fix }[] {
  const options = { shouldStop: () => stopper?.isStopped() ?? false, effort: thorough, isFixRequested: true };
  const { findings } = stopper ? stopper.interruptibly(() => checkSystem(code, options)) : checkSystem(code, options);
  const errors = findings.filter(({ severity, expected }) => severity === 'error' && !expected);
  const all = errors.flatMap((error) => (error.fixes ?? []).map((fix) => ({ error, fix })));
  return all.filter(({ fix }) => fix.preferred && fix.edits.every(({ span }) => span.uri === code.uri));
}

export function fixAdditions({ text, stopper }: Subject, version: Version): Addition[] {
  // The error about a service that stops stands for those of its deployments, and has their fixes.
  const isOfRequirement = ({ code, service, requirementIndex }: Finding): boolean =>
    service === undefined ? requirementIndex !== undefined : code === 'DS3901';
  const fixes = listQuickFixes(version, stopper).flatMap(({ error, fix }) => (isOfRequirement(error) ? fix : []));
  return fixes.map(({ title, edits }) => ({ proposals: [{ kind: 'fix', title, lines: [] }], text: withEdits(text, edits) }));
}

/** The name of a group means all its nodes, so more of them only help once the need asks for one. */
export function loosenNeeds(text: string, { system, checked: { code } }: Version, suspected: ReadonlySet<number>): Addition | null {
  const isPlain = ({ index, first }: NodeGroup): boolean =>
    suspected.has(index) && !system.deployments.some(({ members }) => members.includes(first));
  const names = new Set(system.groups.filter(isPlain).map(({ name }) => name));
  const spans = [...code.services, ...code.dependencies].flatMap(({ needs }) =>
    needs.flatMap((need) => (need.kind === 'nodes' ? need.value.span : [])),
  );
  const named = spans.map((span) => ({ span, group: text.slice(span.start, span.end) })).filter(({ group }) => names.has(group));
  const edits = named.map(({ span, group }) => ({ span, group, text: `atleast(1, ${group})` }));
  const proposals = uniqueBy(edits, ({ group }) => group).map(
    (edit): Proposal => ({ kind: 'any-node', group: edit.group, lines: [edit.text] }),
  );
  return edits.length === 0 ? null : { proposals, text: withEdits(text, edits) };
}

/** For the deployments that lose their latest writes already, or do so once their single node has a replica. */
export function acceptLostWrites({ start, all }: Trials): Addition | null {
  const isSingle = (name: string | undefined): boolean =>
    start.system.deployments.some(({ called, members }) => called === name && members.length === 1);
  const isOnlyLag = (error: Finding): boolean =>
    `${error.outcomes}` === 'lost_writes' && error.service === undefined && (hasProblem(start, error) || isSingle(error.deployment));
  const lagging = all.find(({ errors }) => errors.length > 0 && errors.every(isOnlyLag));
  if (lagging === undefined) return null;
  const changes = [...lagging.choice.values()].map(({ title }): Proposal => ({ kind: 'fix', title, lines: [] }));
  const accepted = [...new Set(lagging.errors.flatMap(({ deployment }) => deployment ?? []))].map(
    (store): Proposal => ({
      kind: 'lost-writes',
      store,
      lines: [`${acceptHead('lost_writes', store)} because "The latest writes are dispensable."`],
    }),
  );
  return { proposals: [...changes, ...accepted], text: withEdits(lagging.text, [appendLines(lagging.checked.code, accepted)]) };
}

/** Versions without the single node of a role, such as an arbiter, beside which a deployment needs many more members. */
export function retireRoles(source: string, { system, checked: { code } }: Version, grown: System): Addition[] {
  return code.runs.flatMap(({ called, roles }, index) => {
    const countMembers = ({ deployments }: System): number => deployments[index]?.members.length ?? 0;
    if (roles.length < 2 || countMembers(grown) <= countMembers(system) + 1) return [];
    const read = ({ start, end }: Span): string => source.slice(start, end);
    const span = {
      uri: code.uri,
      start: Math.min(...roles.map((each) => each.span.start)),
      end: Math.max(...roles.map((each) => each.span.end)),
    };
    return roles.flatMap((role): Addition | [] => {
      const group = system.groups.find(({ name, size }) => size === 1 && name === read(role.nodes.span));
      if (group === undefined || grown.groups[group.index]?.size !== 1) return [];
      const text = roles.flatMap((each) => (each === role ? [] : read(each.span))).join(', ');
      const proposal: Proposal = { kind: 'retire', group: group.name, store: called, lines: [`on ${text}`] };
      return {
        proposals: [proposal],
        text: withEdits(source, [
          { span, text },
          { span: group.span, text: '' },
        ]),
      };
    });
  });
}

export function appendLines({ span: { uri, end } }: SystemCode, proposals: readonly Proposal[]): TextEdit {
  return { span: { uri, start: end - 1, end: end - 1 }, text: `\n${proposals.flatMap(({ lines }) => lines).join('\n')}\n` };
}

/** More zones like the last one that the witness takes away. The fault models that list that one get the new ones too. */
export function zoneAdditions(text: string, { system, checked: { code } }: Version, closest: Version): Addition[] {
  const faults = closest.errors.flatMap(({ replay }) => replay?.faults ?? []);
  const failed = system.zones.filter(
    (zone) => !isDomain(zone) && faults.some((fault) => fault.kind === 'outage' && fault.zone === zone.name),
  );
  const like = failed.sort((a, b) => a.parent - b.parent)[0];
  if (like === undefined) return [];
  const beside = system.zones.filter((zone) => !isDomain(zone) && zone.parent === like.parent);
  const last = beside.at(-1) as Zone;
  const written = code.zones.find(({ name }) => name === last.name)?.attributes.map(({ span }) => text.slice(span.start, span.end)) ?? [];
  const budgets = system.faultModels.flatMap((model) => model.budgets.filter((budget) => budget.kind === 'outage'));
  const failing = budgets.filter((budget) => budget.zones.includes(like.index));
  const areRegions = system.zones.some(({ parent }) => parent === like.index);
  const peers = beside.map(({ index }) => index);
  return Array.from({ length: mostNewZones }, (_, at): Addition => {
    const { declaration, edits } = newZones(code, system, peers, failing, at + 1, written.length > 0 ? ` (${written.join(', ')})` : '');
    const proposal: Proposal = { kind: 'zones', added: at + 1, beside: beside.map(({ name }) => name), areRegions, lines: [declaration] };
    return { proposals: [proposal], text: withEdits(text, edits) };
  });
}
