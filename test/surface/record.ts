/*
 * The public surface as lines of text. Each line is one item, followed by the facts that are promised about it:
 *
 *   library consensus/raft > protocol Raft > parameter heartbeat | position: 1 | type: Duration | default: 50ms
 */

/** `required` marks what users must write, so that adding it to something released breaks their files. */
export type Facts = Readonly<Record<string, string | number | boolean | undefined>>;

/** The facts of each item, by its path. */
export type Surface = Map<string, Readonly<Record<string, string>>>;

export const nesting = ' > ';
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

/** The item that contains this one, or the empty text. */
export function parentOf(item: string): string {
  return item.slice(0, Math.max(0, item.lastIndexOf(nesting)));
}
