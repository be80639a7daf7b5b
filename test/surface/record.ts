/*
 * The public surface as lines of text. Each line is one item, followed by the facts that are promised about it:
 *
 *   library consensus/raft > protocol Raft > parameter heartbeat | position: 1 | type: Duration | default: 50ms
 */
import { groupBy } from '../../src/base/group-by.ts';

/** `required` marks what users must write, so that adding it to something released breaks their files. */
export type Facts = Readonly<Record<string, string | number | boolean | undefined>>;

/** The facts of each item, by its path. */
export type Surface = Map<string, Readonly<Record<string, string>>>;

/** A deliberate difference from a release. It covers one fact of one item, or without `fact` the item's existence. */
export interface Exception {
  readonly item: string;
  readonly fact?: string;
  /** The only release that it covers. Without this, it covers all. */
  readonly release?: string;
  readonly reason: string;
}

const nesting = ' > ';
const separator = ' | ';

/** Adds items to a surface, below one item. */
export class Recorder {
  constructor(
    readonly surface: Surface = new Map(),
    private readonly prefix = '',
  ) {}

  /** Facts that are undefined or false are left out. The result adds the parts of the new item. */
  add(name: string, facts: Facts = {}): Recorder {
    const item = this.prefix + name;
    const known = Object.entries(facts).filter(([, value]) => value !== undefined && value !== false);
    const texts = known.map(([fact, value]) => [fact, String(value).replaceAll(separator, '|').replaceAll('\n', '\\n')]);
    this.surface.set(item, Object.fromEntries(texts));
    return new Recorder(this.surface, item + nesting);
  }

  addAll(kind: string, names: Iterable<string>): void {
    for (const name of names) this.add(`${kind} ${name}`);
  }
}

export function surfaceText(surface: Surface): string {
  const lines = [...surface].map(([item, facts]) => [item, ...Object.entries(facts).map((fact) => fact.join(': '))].join(separator));
  return `${lines.join('\n')}\n`;
}

export function parseSurface(text: string): Surface {
  const lines = text.split(/\r?\n/).filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(
    lines.map((line) => {
      const [item = '', ...facts] = line.split(separator);
      return [item, Object.fromEntries(facts.map((fact) => [fact.slice(0, fact.indexOf(': ')), fact.slice(fact.indexOf(': ') + 2)]))];
    }),
  );
}

/** The record of all releases has each line once, below a heading with the releases that had it: `## 5fc7739b b52c062c`. */
function splitRecord(record: string): { readonly releases: readonly string[]; readonly lines: readonly string[] }[] {
  const sections = record.split(/^## /m).slice(1);
  return sections.map((section) => {
    const [heading = '', ...lines] = section.split('\n').filter((line) => line !== '');
    return { releases: heading.split(' '), lines };
  });
}

export function readRelease(record: string, release: string): Surface {
  const own = splitRecord(record).flatMap(({ releases, lines }) => (releases.includes(release) ? lines : []));
  if (own.length === 0) throw new Error(`The surface of ${release} isn't recorded.`);
  return parseSurface(own.join('\n'));
}

export function addRelease(record: string, release: string, surface: Surface): string {
  const sections = splitRecord(record);
  if (sections.some(({ releases }) => releases.includes(release))) throw new Error(`The surface of ${release} is already recorded.`);
  const releasesOf = new Map(sections.flatMap(({ releases, lines }) => lines.map((line) => [line, releases] as const)));
  for (const line of surfaceText(surface).match(/[^\n]+/g) ?? []) releasesOf.set(line, [...(releasesOf.get(line) ?? []), release]);
  const byHeading = groupBy(releasesOf.keys(), (line) => `## ${releasesOf.get(line)!.join(' ')}`);
  const header = '# The public surface of the releases that each heading names. Only test/surface/surface.test.ts may write this file.';
  return [header, ...[...byHeading].flatMap(([heading, lines]) => ['', heading, ...lines]), ''].join('\n');
}

const promises: Readonly<Record<string, string>> = {
  position: 'Users pass these by position, so new ones come last.',
  default: 'Defaults never change: give the new behavior a new name.',
};

/** One sentence for each promise of a release that `today` breaks. */
export function brokenPromises(release: string, released: Surface, today: Surface, exceptions: readonly Exception[] = []): string[] {
  const broken: string[] = [];
  const applicable = exceptions.filter((each) => (each.release ?? release) === release);
  const report = (item: string, fact: string | undefined, message: string): void => {
    if (!applicable.some((each) => each.item === item && each.fact === fact)) broken.push(`${item}: ${message}`);
  };
  for (const [item, facts] of released) {
    const now = today.get(item);
    if (now === undefined) {
      // The parts of a removed item are not reported again.
      const parent = parentOf(item);
      if (!released.has(parent) || today.has(parent))
        report(item, undefined, `it was in ${release} and is gone. Nothing that was released is removed or renamed.`);
      continue;
    }
    for (const [fact, value] of Object.entries(facts)) {
      if (fact === 'required' || now[fact] === value) continue;
      const change = `its ${fact} was \`${value}\` in ${release}, and is now ${now[fact] === undefined ? 'gone' : `\`${now[fact]}\``}.`;
      report(item, fact, `${change} ${promises[fact] ?? 'Whatever worked with a release keeps working.'}`);
    }
  }
  for (const [item, { required }] of today) {
    if (required && !released.get(item)?.required && released.has(parentOf(item)))
      report(item, 'required', `it is now required, but wasn't in ${release}. Additions must be optional.`);
  }
  return broken;
}

function parentOf(item: string): string {
  return item.slice(0, Math.max(0, item.lastIndexOf(nesting)));
}
