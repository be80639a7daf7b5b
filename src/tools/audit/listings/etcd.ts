import { listed } from '../../../base/units.ts';
import type { Member } from '../cluster.ts';
import { findObjects, type ObjectOutline } from '../object-outlines.ts';
import { ObjectText, objectsIn } from '../object-text.ts';
import type { InputFile } from '../reader.ts';
import { assumedAt, clause } from '../statements.ts';
import { colorCodes, incomplete, type Line, type Listing, linesOf, machineOf, nameOf, requireDistinct } from './listing.ts';

interface Entry extends Member {
  readonly isLearner: boolean;
  readonly peer: string;
}

const tableHeader = /^[|\u2502]\s+ID\s+[|\u2502]\s+STATUS\s+[|\u2502]\s+NAME\b/;
const firstRow = new RegExp(
  `^[ \\t]*(?:[\\da-f]{1,16}(?:, (?:un)?started,|(?:\\[unstarted\\])?: (?:name|peerURLs)=)|${tableHeader.source.slice(1)})`,
  'm',
);

export const etcdListing: Listing = {
  command: 'etcdctl member list',
  isIn: (text) => firstRow.test(text) || jsonStarts(text).length > 0,
  read([file]) {
    const lists = [fromLines(linesOf(file)), ...fromJson(file)].filter((entries) => entries.length > 0);
    const name = nameOf(file, 'etcd');
    const clusters = lists.map((entries, index) => ({
      name: index === 0 ? name : `${name} (${index + 1})`,
      at: (entries[0] as Entry).at,
      product: 'Etcd',
      members: entries.filter(({ isLearner }) => !isLearner),
      doubts: entries
        .filter(({ peer }, at) => entries.findIndex((other) => other.peer === peer) < at)
        .slice(0, 1)
        .map(({ peer }) => clause('same-peer-url', [peer], `two members have the peer URL \`${peer}\``)),
      help: { down: 'Start the member that was added, or remove it with `etcdctl member remove`.' },
    }));
    const statements = clusters.flatMap(({ name: own, at }, index) => {
      const learners = (lists[index] ?? []).filter(({ isLearner }) => isLearner).map((learner) => learner.name);
      return [
        assumedAt(at, `the started members of \`${own}\` are up, which \`etcdctl member list\` doesn't show`),
        ...(learners.length > 0 ? [assumedAt(at, `the learners of \`${own}\` (${listed(learners)}) are not promoted`)] : []),
      ];
    });
    return { clusters, statements };
  },
};

/** Reads the formats `simple` and `table`, and that of the v2 API. */
function fromLines(lines: readonly Line[]): readonly Entry[] {
  const rows = lines.flatMap((line) => {
    const cells = cellsOf(line.text);
    return cells ? [{ id: cells[0] ?? '', cells, line }] : [];
  });
  const header = lines.find(({ text }) => tableHeader.test(text));
  const last = rows.at(-1)?.line;
  const after = last && lines[last.number];
  const isClosed = after && /^[+\u2514][-\u2500+\u2534]+[+\u2518]$/.test(after.text) && after.text.length === header?.text.length;
  if (header && !isClosed) throw incomplete(last ?? header, 'the table');
  if (after && /^[\da-f]{8,16}(,.*)?$/.test(after.text)) throw incomplete(after, "this member's line");
  requireDistinct(rows);
  // etcd 3.4 added the last column.
  const hasLearners = rows.some(({ cells }) => cells.length > 5);
  return rows.map(({ cells, line }) => {
    const [id = '', status, name, peers = '', , learner = ''] = cells;
    if (cells.length < 5 || (hasLearners && !/^(true|false)$/.test(learner))) throw incomplete(line, "this member's line");
    const [peer = ''] = peers.split(',');
    return { name: name || id, at: line.at, peer, machine: machineOf(peer), isDown: status === 'unstarted', isLearner: learner === 'true' };
  });
}

function cellsOf(text: string): readonly string[] | null {
  if (/^[\da-f]{1,16}, (un)?started,/.test(text)) return text.split(/,(?: |$)/);
  if (/^[|\u2502]\s*[\da-f]{1,16}\s*[|\u2502]\s*(un)?started/.test(text)) return text.split(/\s*[|\u2502]\s*/).slice(1, -1);
  const [, id, unstarted] = /^([\da-f]{1,16})(\[unstarted\])?: (?:name|peerURLs)=/.exec(text) ?? [];
  if (id === undefined) return null;
  const [name, peers, clients] = ['name', 'peerURLs', 'clientURLs'].map((key) => new RegExp(` ${key}=(\\S*)`).exec(text)?.[1]);
  if (peers === undefined || (clients === undefined && !unstarted)) return [id];
  return [id, unstarted ? 'unstarted' : 'started', name ?? '', peers, clients ?? ''];
}

function jsonStarts(text: string): readonly number[] {
  const isList = ({ keys }: ObjectOutline): boolean => keys.get('header') === '{' && keys.has('members') && !keys.has('member');
  return text.includes('"cluster_id"') ? findObjects(text, isList) : [];
}

function fromJson({ uri, text: colored }: InputFile): readonly (readonly Entry[])[] {
  const text = colored.replace(colorCodes, (code) => ' '.repeat(code.length));
  const source = new ObjectText({ uri, text });
  return jsonStarts(text).map((index) => {
    const members = objectsIn(source.objectAt(index).members);
    if (members.length === 0) throw source.errorAt(index, 'the list has no members');
    return members.map((member) => {
      const [peer] = Array.isArray(member.peerURLs) ? member.peerURLs : [];
      if (typeof peer !== 'string') throw source.errorAt(source.at(member).start, 'this member has no `peerURLs`');
      const name = typeof member.name === 'string' ? member.name : '';
      const at = source.at(member, name ? 'name' : 'peerURLs');
      return { name: name || peer, at, peer, machine: machineOf(peer), isDown: name === '', isLearner: member.isLearner === true };
    });
  });
}
