import { withEdits } from '../../findings/edits.ts';
import type { Finding } from '../../findings/finding.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { outgrows } from './concessions.ts';
import { type RepairSteps, replayFindings } from './confirm.ts';
import { createRepair, growthOf, type Repaired } from './outcomes.ts';
import { listQuickFixes } from './proposals.ts';
import { goalOf, hasProblem, type Subject, trialUri, type Version, versionOf } from './trials.ts';
import { fitIntoFile } from './write-edits.ts';

/** Applies the first quick fix that only changes the network, since no search does better than the theory behind it. */
export function* addLinks(subject: Subject, start: Version): RepairSteps<Repaired | null> {
  if (start.system.network.complete) return null;
  yield;
  const fixes = listQuickFixes(start, subject.stopper).filter(({ error }) => error.service === undefined);
  for (const { error, fix } of [...listRevivals(start), ...fixes]) {
    const text = withEdits(
      subject.text,
      fix.edits.map((edit) => fitIntoFile(subject.text, edit)),
    );
    const linked = versionOf({ ...subject, uri: trialUri(subject.uri), text });
    yield;
    if (!linked || (error.code !== 'DS3603' && !changesNetwork(start.system, linked.system, error))) continue;
    if (countDoubtfulRelays(linked) > countDoubtfulRelays(start) || outgrows(start.system, linked.system)) continue;
    const errors = start.errors.filter((each) => !hasProblem(linked, each));
    if (errors.length === 0 || !linked.errors.every((each) => hasProblem(start, each))) continue;
    const replays = yield* replayFindings(subject, { ...start, errors }, text);
    if (replays.some(({ outcome }) => outcome === 'harm')) continue;
    const changes = [{ title: fix.title, action: fix.action, links: fix.links?.length, goal: goalOf(start.system, error), price: null }];
    return {
      text,
      repairs: [{ ...createRepair(subject.name, 'repaired'), ...growthOf(start.system, linked.system), changes, replays, trials: 1 }],
    };
  }
  return null;
}

/** A line that a later one replaces may be the very link that is missing. */
function listRevivals({ warnings, errors: [error] }: Version): ReturnType<typeof listQuickFixes> {
  const fixes = warnings.flatMap(({ code, untried }) => (code === 'DS2024' ? (untried?.fixes ?? []) : []));
  return error ? fixes.map((fix) => ({ error, fix })) : [];
}

/** Whether it adds links or relays, moves relays, or makes them members. The search decides about members, and proposes zones. */
function changesNetwork(before: System, after: System, error: Finding): boolean {
  const listMembers = (system: System): number[] => listRunning(system).flatMap(({ members }) => members);
  const locate = ({ nodes }: System, some: Iterable<number>): string => `${Array.from(some, (node) => nodes[node]!.zone)}`;
  if (after.zones.length > before.zones.length) return false;
  if (listMembers(after).length !== listMembers(before).length)
    return error.code === 'DS3005' && after.nodes.length === before.nodes.length;
  if (locate(after, listMembers(after)) !== locate(before, listMembers(before))) return false;
  return (
    after.network.from.length > before.network.from.length || locate(after, after.nodes.keys()) !== locate(before, before.nodes.keys())
  );
}

function countDoubtfulRelays({ warnings }: Version): number {
  return warnings.filter(({ code }) => code === 'DS3303').length;
}
