import { readdirSync, readFileSync } from 'node:fs';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { checkFile } from '../../src/pipeline/check.ts';

const root = new URL('../../', import.meta.url);
const folder = new URL('docs/known-bugs/', root);

/**
 * A bug that a protocol has had, planted: `docs/known-bugs/ID-name.dsys` is a copy of its twin with one change, followed by the
 * system in which a campaign finds it, and a smaller one in which an exploration does. The first lines say what it is, and which lines it replaces by which:
 *
 *     // R2: votes aren't durable
 *     // twin: library/consensus/raft.dsys
 *     // breaks: Election Safety
 *     // source: Ongaro & Ousterhout, USENIX ATC 2014, Figure 2
 *     // - durable votedFor: Node? = none
 *     // + var votedFor: Node? = none
 *
 * UPDATE=1 copies the twin again. Where the change is one of the system (links that are not FIFO), the twin has a system too.
 */
export interface Planted {
  readonly file: string;
  readonly id: string;
  readonly title: string;
  readonly twin: string;
  readonly breaks: string;
  readonly source: string;
  /** The twin's text with one change. */
  readonly protocol: string;
  /** What the whole file must be. */
  readonly text: string;
  /** The rest of the file, from the first line that begins with `adversary` or `system`; empty where the twin has a system of its own. */
  readonly system: string;
  readonly twinText: string;
}

/** All planted bugs, by id. */
export function plantedBugs(): Planted[] {
  const files = readdirSync(folder).filter((name) => name.endsWith('.dsys'));
  return files.map(read).sort((a, b) => order(a.id).localeCompare(order(b.id)));
}

/** R2 before R10. */
function order(id: string): string {
  return id.replace(/\d+/, (digits) => digits.padStart(3, '0'));
}

function read(file: string): Planted {
  const text = readFileSync(new URL(file, folder), 'utf8');
  const head = /^(?:\/\/.*\n)+/.exec(text)?.[0] ?? '';
  const title = /^\/\/ ([A-Z]\d+): (.+)$/m.exec(head);
  const line = (name: string): string => {
    const found = new RegExp(`^// ${name}: (.+)$`, 'm').exec(head)?.[1];
    if (found === undefined) throw new Error(`${file} does not say \`// ${name}: …\``);
    return found;
  };
  const body = text.slice(head.length);
  const at = body.search(/^(?:system|adversary) /m);
  if (title === null || at < 0) throw new Error(`${file} does not begin with \`// ID: title\`, or has no system`);
  const twin = line('twin');
  const twinText = readFileSync(new URL(twin, root), 'utf8').trim();
  const system = /^system /m.test(twinText) ? '' : body.slice(at);
  const protocol = changed(head, twinText, file);
  return {
    file,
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

/** The system with the protocol as planted or as its twin has it, which has scenarios or explorations; the checks must leave it runnable. */
export function systemWith(planted: Planted, protocol: string, what: 'scenarios' | 'explorations' = 'scenarios'): SystemCode {
  const uri = `file:///planted/${planted.file}`;
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText(uri, `${protocol}\n\n${planted.system}`);
  const { systems, findings } = checkFile(workspace, uri, { fixes: false });
  // The system that is explored may have a scenario of its own, from whose end the exploration starts.
  const [system, ...others] = systems.filter(
    ({ code }) => code[what].length > 0 && (what === 'explorations' || !code.explorations.some(({ from }) => from)),
  );
  if (others.length > 0 || !system?.runnable) {
    const errors = findings.filter(({ severity }) => severity === 'error').map(({ message }) => message);
    throw new Error(`${planted.file} is not one system that runs: ${errors.join('; ')}`);
  }
  return system.code;
}
