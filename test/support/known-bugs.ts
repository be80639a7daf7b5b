import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const folder = 'docs/known-bugs';

/**
 * A bug that a protocol has had, planted: `docs/known-bugs/ID-name.bug` says which lines of its correct twin to replace. Then follow
 * the system in which a campaign finds it, and a smaller one in which an exploration does.
 *
 *     // R2: votes aren't durable
 *     // twin: library/consensus/raft.dsys
 *     // breaks: Election Safety
 *     // source: Ongaro & Ousterhout, USENIX ATC 2014, Figure 2
 *     // - durable votedFor: Node? = none
 *     // + var votedFor: Node? = none
 *
 * Where the change is one of the system (links that are not FIFO), the twin has the systems instead.
 */
export interface Planted {
  readonly name: string;
  readonly id: string;
  readonly title: string;
  readonly twin: string;
  readonly breaks: string;
  readonly source: string;
  /** The twin's text with one change. */
  readonly protocol: string;
  /** The whole specification, as `npm run known-bugs` writes it. */
  readonly text: string;
  /** The rest of the file; empty where the twin has a system of its own. */
  readonly system: string;
  readonly twinText: string;
}

/** All planted bugs, by id. */
export function readKnownBugs(root: string): Planted[] {
  const files = readdirSync(join(root, folder)).filter((name) => name.endsWith('.bug'));
  return files.map((file) => read(root, file)).sort((a, b) => order(a.id).localeCompare(order(b.id)));
}

/** R2 before R10. */
function order(id: string): string {
  return id.replace(/\d+/, (digits) => digits.padStart(3, '0'));
}

function read(root: string, file: string): Planted {
  const text = readFileSync(join(root, folder, file), 'utf8');
  const head = /^(?:\/\/.*\n)+/.exec(text)?.[0] ?? '';
  const title = /^\/\/ ([A-Z]\d+): (.+)$/m.exec(head);
  const line = (name: string): string => {
    const found = new RegExp(`^// ${name}: (.+)$`, 'm').exec(head)?.[1];
    if (found === undefined) throw new Error(`${file} does not say \`// ${name}: …\``);
    return found;
  };
  if (title === null) throw new Error(`${file} does not begin with \`// ID: title\``);
  const twin = line('twin');
  const twinText = readFileSync(join(root, twin), 'utf8').trim();
  const system = text.slice(head.length).trimStart();
  const protocol = changed(head, twinText, file);
  return {
    name: basename(file, '.bug'),
    id: title[1] as string,
    title: title[2] as string,
    twin,
    breaks: line('breaks'),
    source: line('source'),
    protocol,
    text: `${[`${head}\n${protocol}`, system.trim()].filter((part) => part !== '').join('\n\n')}\n`,
    system,
    twinText,
  };
}

/** The twin's text with the lines that the head of a planted bug replaces. */
function changed(head: string, twin: string, file: string): string {
  const marked = (mark: string): string[] => [...head.matchAll(new RegExp(`^// \\${mark} (.*)$`, 'gm'))].map(([, line]) => line as string);
  const [removed, added] = [marked('-'), marked('+')];
  const lines = twin.split('\n');
  const places = lines.flatMap((line, at) => {
    const indent = line.slice(0, line.length - line.trimStart().length);
    const from = indent.slice(0, indent.length - ((removed[0]?.search(/\S/) ?? 0) as number));
    return removed.length > 0 && removed.every((text, i) => lines[at + i] === `${from}${text}`.trimEnd()) ? [{ at, from }] : [];
  });
  const [place] = places;
  if (place === undefined || places.length > 1) throw new Error(`${file}: its twin has the lines to replace ${places.length} times`);
  return lines.toSpliced(place.at, removed.length, ...added.map((line) => `${place.from}${line}`.trimEnd())).join('\n');
}
