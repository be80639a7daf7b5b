/*
 * Writes the same design with parts and a variant. Any line can move into a copy: the names that it declares become paths for the others,
 * and those that it uses become parameters. A node group can become an array of copies, and a domain the copy that holds its groups.
 */
import { allLines, type Design, type Group, leavesOf, named, namesOf } from './design.ts';
import { sourceOf, textOf, writeBlock } from './print.ts';
import { countAgreeing } from './reference/lies.ts';

/** The first system of the file means the design. */
export const packedTextOf = (design: Design): string => (design.packing === 0 ? textOf(design) : new Packer(design).file());

const prefixes = /\b(one|two|cloud|vendor)(\[0\])?(\.inner)?\.(?=\w)|(?<=\])\.host\b/g;

/** Gives plain data about that text the names of the design. */
export function unpackNames<Value>(design: Design, value: Value): Value {
  const visit = (each: unknown): unknown => {
    if (typeof each === 'string') return each.replace(prefixes, '');
    if (Array.isArray(each)) return each.map(visit);
    if (each?.constructor !== Object) return each;
    return Object.fromEntries(Object.entries(each).map(([key, field]) => [key, visit(field)]));
  };
  return design.packing === 0 ? value : (visit(value) as Value);
}

const declarations = /\b(?:node|zone|external|service|faults|const|backup|quorum|workload|as) (\w+)|\blink (\w+) =/g;
const uses = /"[^"]*"|(?<![\w.])[A-Za-z_]\w*\b(?!:)/g;
const onlyForSystems = /^(zone|timing|seed|const|domain|accept unchecked) |\b(any|\d) (provider|duct|domain)/;

function listDeclared(line: string): string[] {
  const names = [...line.matchAll(declarations)].map(([, name, link]) => (name ?? link)!);
  // In a budget, `node` and `zone` are labels.
  return line.startsWith('faults ') ? names.slice(0, 1) : names;
}

const capitalize = (name: string): string => `${name[0]!.toUpperCase()}${name.slice(1)}`;

class Packer {
  private readonly heads: readonly string[];
  private readonly lines: readonly string[];
  private readonly names: ReadonlySet<string>;
  /** The copy that holds each line. The others stay in the system. */
  private readonly holders = new Map<string, string>();
  private readonly owners = new Map<string, string>();
  /** The node groups that are arrays of copies. */
  private readonly arrays: readonly Group[];
  /** The lines of the domains that are copies, by their names. */
  private readonly domains = new Map<string, string>();

  constructor(private readonly design: Design) {
    ({ heads: this.heads, lines: this.lines } = sourceOf(design));
    this.names = new Set([...this.lines.flatMap(listDeclared), ...namesOf([...design.zones, ...design.domains])]);
    for (const { name, members } of design.domains) {
      const lines = members.map((member) => this.findLine(member));
      const isOfFreeGroups = members.every((member) => named(design.groups, member)) && !lines.some((line) => this.holders.has(line));
      if (!isOfFreeGroups || members.length === 0) continue;
      this.domains.set(name, this.lines.find((line) => new RegExp(`^domain (\\w+ )?${name} =`).test(line))!);
      for (const line of lines) this.hold(line, name);
    }
    this.arrays = design.groups.filter((group) => this.maySplit(group) && this.pick(`array ${group.name}`, true, false));
    for (const line of this.lines) {
      const isFree = !this.holders.has(line) && !this.arrays.some(({ name }) => line === this.findLine(name));
      const key = listDeclared(line)[0] ?? line.split(' ', 3).join();
      const holder = this.pick(key, null, 'one', 'one', 'two', ...(/\bnode /.test(line) ? [] : this.domains.keys()));
      if (isFree && holder && this.fitsIntoPart(line)) this.hold(line, holder);
    }
  }

  file(): string {
    const copies = [...new Set(this.holders.values())];
    const parts = [...copies.flatMap((copy) => this.writeParts(copy)), ...this.arrays.map((group) => this.writeHost(group))];
    const sizes = this.arrays.map(({ name, size }) => `const ${name}_count = ${size}`);
    const lines = [...sizes, ...this.lines.flatMap((line, at) => this.writeLine(line, at))];
    return [...this.heads, ...parts, ...this.writeSystems(lines)].join('\n');
  }

  /** Depends on the key and not on earlier choices, so that a law can edit a design and keep the rest of its packing. */
  private pick<Choice>(key: string, ...choices: Choice[]): Choice {
    const hash = [...`${key}..`].reduce((state, letter) => ((state + letter.charCodeAt(0)) * 48_271) % 2_147_483_647, this.design.packing);
    return choices[(hash >> 8) % choices.length]!;
  }

  private findLine(name: string): string {
    return this.lines.find((line) => listDeclared(line).includes(name)) ?? '';
  }

  private hold(line: string, copy: string): void {
    this.holders.set(line, copy);
    for (const name of listDeclared(line)) this.owners.set(name, copy);
  }

  /** Some lines take only a whole node group. */
  private maySplit({ name, size }: Group): boolean {
    const { standbys, backups, rebuilds, dependencies } = this.design;
    const originals = [...standbys, ...backups, ...rebuilds].map(({ original }) => original);
    const dealt = allLines(this.design).flatMap(({ need }) => leavesOf(need).flatMap((leaf) => (leaf.owner ? leaf.name : [])));
    const isWhole = [...originals, ...namesOf(standbys), ...namesOf(dependencies), ...dealt].includes(name);
    if (this.comparesAllAnswers(name, size) || this.mayNeedBridge(name)) return false;
    return size > 1 && !isWhole && !this.holders.has(this.findLine(name)) && !this.lines.some((line) => line.includes(`corrupt ${name} `));
  }

  /** If all nodes of a group are needed, their answers must match. Those of copies count as different things, where one liar is enough. */
  private comparesAllAnswers(group: string, size: number): boolean {
    if (!this.design.models.some(({ budgets }) => budgets.some(({ kind }) => kind === 'byzantine'))) return false;
    const leaves = allLines(this.design).flatMap(({ need }) => leavesOf(need));
    return leaves.some((leaf) => leaf.name === group && countAgreeing(leaf, size) >= size);
  }

  /** In a full mesh, a third node may bridge a cut within a group. Copies are groups of their own, whose connections must be direct. */
  private mayNeedBridge(group: string): boolean {
    const hasCuts = this.design.models.some(({ budgets }) => budgets.some(({ kind }) => kind === 'cut'));
    if (!hasCuts || this.lines.some((line) => line.startsWith('link '))) return false;
    return allLines(this.design).some(({ need }) => leavesOf(need).some(({ name }) => name === group));
  }

  /** No parameter takes a domain, a backup or a link. */
  private fitsIntoPart(line: string): boolean {
    const own = listDeclared(line);
    return !onlyForSystems.test(line) && this.listUsed(line).every((name) => own.includes(name) || this.typeOf(name, []) !== null);
  }

  private listUsed(line: string): string[] {
    return (line.match(uses) ?? []).filter((word) => this.names.has(word));
  }

  /** @param lines those of the part. */
  private typeOf(name: string, lines: readonly string[]): string | null {
    const { zones, groups, deployments, services, externals, models } = this.design;
    const [group, deployment] = [named(groups, name), named(deployments, name)];
    if (group) return group.size === 1 ? 'Node' : 'Set<Node>';
    const isOnlyNeed = (line: string): boolean => line.startsWith('service ') && !line.includes(`behind: ${name}`);
    if (deployment) return lines.filter((line) => this.listUsed(line).includes(name)).every(isOnlyNeed) ? 'Service' : deployment.protocol;
    if (named([...services, ...externals], name)) return 'Service';
    if (named(zones, name)) return 'Zone';
    if (named(models, name)) return 'Faults';
    if (/^delay\d/.test(name)) return 'Duration';
    return /^share\d/.test(name) ? 'Real' : null;
  }

  private isWrapped(copy: string): boolean {
    return this.pick(`wrap ${copy}`, false, false, true);
  }

  private isArray(copy: string): boolean {
    return !this.domains.has(copy) && this.pick(`array ${copy}`, false, true);
  }

  /** The path that a line of the system uses for a name. */
  private pathOf(name: string): string {
    const copy = this.owners.get(name);
    if (!copy) return named(this.arrays, name) ? `${name}.host` : name;
    return `${copy}${this.isArray(copy) ? '[0]' : ''}${this.isWrapped(copy) ? '.inner' : ''}.${name}`;
  }

  private listHeld(copy: string): string[] {
    return this.lines.filter((line) => this.holders.get(line) === copy);
  }

  private listParameters(copy: string): string[] {
    return [...new Set(this.listHeld(copy).flatMap((line) => this.listUsed(line)))].filter((name) => this.owners.get(name) !== copy);
  }

  private writeParts(copy: string): string[] {
    const [lines, names, part] = [this.listHeld(copy), this.listParameters(copy), capitalize(copy)];
    const parameters = `(${names.map((name) => `${name}: ${this.typeOf(name, lines)}`).join(', ')})`;
    if (!this.isWrapped(copy)) return [writeBlock(`part ${part}${parameters}`, lines)];
    const inner = `part inner = ${part}Inner(${names.join(', ')})`;
    return [writeBlock(`part ${part}Inner${parameters}`, lines), writeBlock(`part ${part}${parameters}`, [inner])];
  }

  private writeHost({ name, zones, weight }: Group): string {
    const parameters = [...(zones.length > 0 ? ['home: Zone'] : []), ...(weight === null ? [] : ['votes: Int'])];
    const attributes = /\(capacity.*/.exec(this.findLine(name))![0].replace(/\[[\d,]+\]/, 'votes');
    const line = `node host ${zones.length > 0 ? 'in home ' : ''}${attributes}`;
    return writeBlock(`part ${capitalize(name)}Host(${parameters.join(', ')})`, [line]);
  }

  private writeArray({ name, size, zones, weight }: Group): string {
    const lists = [zones, weight === null ? [] : [weight, ...Array(size - 1).fill(1)]].filter(({ length }) => length > 0);
    return `part ${name}[${name}_count] = ${capitalize(name)}Host(${lists.map((items) => `[${items.join(', ')}]`).join(', ')})`;
  }

  private writeCopy(copy: string): string {
    const values = this.listParameters(copy).map((name) => `${name}: ${this.pathOf(name)}`);
    const domain = this.domains.get(copy);
    // Without a written label, `any domain` would skip it.
    const label = domain && (/^domain (\w+) \w+ =/.exec(domain)?.[1] ?? 'unit');
    const head = ['part', label, this.isArray(copy) ? `${copy}[1]` : copy].filter(Boolean).join(' ');
    return `${head} = ${capitalize(copy)}(${values.join(', ')})${/ with .*/.exec(domain ?? '') ?? ''}`;
  }

  /** A copy takes the place of its first nodes, so that their order doesn't depend on that of other lines. */
  private writeLine(line: string, at: number): string[] {
    const copy = this.holders.get(line);
    if (copy) {
      const held = this.listHeld(copy);
      return at === this.lines.indexOf(held.find((each) => each.startsWith('node ')) ?? held[0]!) ? [this.writeCopy(copy)] : [];
    }
    if ([...this.domains.values()].includes(line)) return [];
    const array = this.arrays.find(({ name }) => line === this.findLine(name));
    if (array) return [this.writeArray(array)];
    return [line.replace(uses, (word) => this.pathOf(word)).replace(/\.host(\[\d+\])/g, '$1.host')];
  }

  /** The base has other times and more copies, and lacks the lines that nothing names. */
  private writeSystems(lines: readonly string[]): string[] {
    if (this.pick('variant', true, true, false)) return [writeBlock('system Generated', lines)];
    const replaced: string[] = [];
    const alter = (line: string): string => {
      const [, name = '', value] = /^const (delay\d+|\w+_count)\b.*? = (.*)/.exec(line) ?? [];
      if (!value || this.arrays.some((group) => name === `${group.name}_count` && group.weight !== null)) return line;
      replaced.push(`${name}: ${value}`);
      return `${line} + ${name.startsWith('delay') ? '60s' : 1}`;
    };
    const isAdded = (line: string): boolean => /^(accept|assume|workload) /.test(line);
    const base = lines.filter((line) => !isAdded(line)).map(alter);
    const head = `system Generated = Base${replaced.length > 0 ? ` with (${replaced.join(', ')})` : ''}`;
    return [writeBlock(head, lines.filter(isAdded)), writeBlock('system Base', base)];
  }
}
