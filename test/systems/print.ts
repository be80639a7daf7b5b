/* Writes a design as dsys source. */
import {
  type Budget,
  type Deployment,
  type Design,
  type Fallible,
  type Group,
  innermostZones,
  type Line,
  labelOf,
  type Need,
  named,
  namesOf,
  type Service,
  type Zone,
} from './design.ts';
import { protocols } from './protocols.ts';

/** The imports and protocols of a file, and the lines of its system. */
export interface Source {
  readonly heads: readonly string[];
  readonly lines: readonly string[];
}

export const sourceOf = (design: Design): Source => new Printer(design, true).source();

export const writeBlock = (head: string, lines: readonly string[]): string =>
  [`${head} {`, ...lines.map((line) => `  ${line}`), '}'].join('\n');

const writeFile = ({ heads, lines }: Source): string => [...heads, writeBlock('system Generated', lines)].join('\n');

/** One system without parts, in which everything has its name from the design. */
export const textOf = (design: Design): string => writeFile(sourceOf(design));

/** The same text, except that each budget lists its targets. */
export const textWithoutLabelsOf = (design: Design): string => writeFile(new Printer(design, false).source());

type Optional = string | null | false;

const list = (items: readonly Optional[], between = ', ') => items.filter(Boolean).join(between);
const words = (...items: Optional[]) => list(items, ' ');
const attributes = (...items: Optional[]) => list(items) && `(${list(items)})`;
const withAttributes = (...items: Optional[]) => list(items) && `with ${attributes(...items)}`;
const time = (name: string, seconds: number | null) => seconds !== null && `${name}: ${seconds}s`;
const ratesOf = ({ rates, extras }: Fallible) => [rates && `mtbf: ${rates.mtbf / 86_400}d, mttr: ${rates.mttr}s`, ...extras];

class Printer {
  private readonly constants: string[] = [];
  private state: number;
  private faultState: number;
  private readonly labels: ReadonlyMap<string, string>;

  constructor(
    private readonly design: Design,
    private readonly usesLabels: boolean,
  ) {
    this.state = design.spelling;
    this.faultState = design.spelling;
    this.labels = new Map(design.domains.map(({ name }) => [name, this.either('', labelOf(name))]));
  }

  source(): Source {
    const { design } = this;
    const used = [...new Set(design.deployments.map(({ protocol }) => protocol))];
    const heads = used.map((name) => protocols[name].source ?? `import ${name} from "dsys/products"`);
    // A domain can name only earlier ones.
    const domains = design.domains.map((each) =>
      words('domain', this.labels.get(each.name)!, each.name, '=', each.members.join(' + '), withAttributes(...ratesOf(each))),
    );
    const members = [...this.infrastructure(), ...this.recoveries(), ...this.demands()];
    // A shape such as `ring(nodes)` follows the order of the nodes.
    const hasShape = design.scenery.some(({ text }) => /\blink \w+\(nodes/.test(text));
    const isFixed = (line: string) => hasShape && line.startsWith('node ');
    const reversed = [...members.filter((line) => !isFixed(line)).toReversed(), ...members.filter(isFixed)];
    const lines = [...this.constants, ...this.either(members, reversed), ...domains];
    return { heads, lines };
  }

  /** One of several equivalent spellings. */
  private either<Spelling>(...spellings: Spelling[]): Spelling {
    this.state = (this.state * 48_271) % 2_147_483_647;
    return spellings[this.state % spellings.length]!;
  }

  /** Like `either`, but leaves the spellings of everything else as they are. */
  private eitherFault<Spelling>(...spellings: Spelling[]): Spelling {
    this.faultState = (this.faultState * 16_807) % 2_147_483_647;
    return spellings[this.faultState % spellings.length]!;
  }

  private infrastructure(): string[] {
    const { zones, groups, externals, deployments, scenery } = this.design;
    return [
      ...this.zones(zones.filter(({ parent }) => parent === null)),
      ...groups.map((group) => this.group(group)),
      ...externals.map((each) =>
        words('external', each.name, each.place && `in ${each.place}`, attributes(...ratesOf(each), time('failover', each.failover))),
      ),
      ...deployments.map((deployment) => this.deployment(deployment)),
      ...scenery.map(({ text }) => text),
      ...this.cables(),
    ];
  }

  /** Equal links to one node share a line, as those of twins do. */
  private cables(): string[] {
    const starts = new Map<string, string[]>();
    for (const { from, to, ms, name, count } of this.design.cables ?? []) {
      const line = words('link', name && `${name} =`, '$ --', to, withAttributes(`latency: ${ms}ms`, count > 1 && `count: ${count}`));
      starts.set(line, [...(starts.get(line) ?? []), from]);
    }
    return [...starts].map(([line, nodes]) => line.replace('$', nodes.join(' + ')));
  }

  private recoveries(): string[] {
    const { standbys, backups, rebuilds, assumptions } = this.design;
    return [
      ...standbys.map(
        ({ name, original, lag, takes }) => `standby ${name} of ${original} (lag: ${lag}s, failover: ${this.duration(takes)})`,
      ),
      ...backups.map(
        (each) => `backup ${each.name} of ${each.original} in ${each.keptIn} (every: ${each.every}s, restore: ${each.takes}s)`,
      ),
      ...rebuilds.map(({ original, place, takes }) => words('rebuild', original, place && `in ${place}`, `(takes: ${takes}s)`)),
      ...assumptions.map(
        ({ name, maxLag, failover }) => `assume ${name} ${attributes(time('lag', maxLag), time('failover', failover))} because "Measured."`,
      ),
    ];
  }

  private demands(): string[] {
    const { models, services, dependencies, accepts, traffic } = this.design;
    return [
      ...traffic.map(({ name, rate, timeout, retries, extras }) => {
        const more = withAttributes(`rate: ${rate}/s`, time('timeout', timeout), retries !== null && `retries: ${retries}`, ...extras);
        return `workload ${name}Users { call ${name} ${more} }`;
      }),
      ...models.map(({ name, budgets }) => `faults ${name} { ${budgets.map((budget) => this.budget(budget)).join('  ')} }`),
      ...services.map((service) => this.service(service)),
      ...dependencies.map(({ name, lines }) => `dependencies of ${name} { ${this.lines(lines).join('  ')} }`),
      ...accepts.map(({ outcome, name, under }) =>
        words(`accept ${outcome} of ${name}`, under && `under ${under}`, 'because "It is rare."'),
      ),
    ];
  }

  private duration(seconds: number): string {
    const form = this.either('seconds', 'seconds', 'milliseconds', 'constant');
    if (form !== 'constant') return form === 'seconds' ? `${seconds}s` : `${seconds * 1000}ms`;
    const name = `delay${this.constants.length}`;
    this.constants.push(`const ${name}${this.either('', ': Duration')} = ${this.either(`${seconds}s`, `${2 * seconds + 2}s / 2 - 1s`)}`);
    return name;
  }

  private percentage(percent: number): string {
    if (this.either(true, false)) return `${percent}%`;
    const name = `share${this.constants.length}`;
    this.constants.push(`const ${name}${this.either('', ': Real')} = ${this.either(`${percent}%`, `1 - ${100 - percent}%`)}`);
    return name;
  }

  private zones(zones: readonly Zone[]): string[] {
    const texts = zones.map((zone) => {
      const inner = this.zones(this.design.zones.filter(({ parent }) => parent === zone.name));
      return words(
        zone.name,
        zone.region && `= ${zone.region}`,
        attributes(...ratesOf(zone)),
        inner.length > 0 && `{ ${inner.join('  ')} }`,
      );
    });
    // The attributes at the end of a list would apply to all its zones.
    const mayJoin = zones.length > 1 && zones.every((zone) => list(ratesOf(zone)) === '');
    return (mayJoin ? this.either(texts, [list(texts)]) : texts).map((text) => `zone ${text}`);
  }

  private placement({ zones }: Group): string {
    if (zones.length === 0) return '';
    const whole = this.design.zones.find(({ name }) => String(innermostZones(this.design, name)) === String(zones));
    const plain = zones.length === 1 ? `in ${zones[0]}` : `in [${list(zones)}]`;
    // Only `across` follows shares, which would move the nodes.
    if (this.design.zones.some(({ extras }) => extras.some((extra) => extra.startsWith('share')))) return plain;
    return this.either(plain, `across ${whole?.name ?? `[${list(zones)}]`}`, `in spread(${list(zones)})`);
  }

  private group(group: Group): string {
    const { name, size, capacity, weight } = group;
    const weights =
      weight !== null && `${this.isStaked(name) ? 'stake' : this.either('weight', 'stake')}: [${[weight, ...Array(size - 1).fill(1)]}]`;
    const head = size === 1 ? name : `${name}[${size}]`;
    return words('node', head, this.placement(group), attributes(`capacity: ${capacity}/s`, weights, ...ratesOf(group)));
  }

  private isStaked(group: string): boolean {
    return this.design.models.some(({ budgets }) => budgets.some(({ stake, targets }) => stake && targets.includes(group)));
  }

  private deployment(deployment: Deployment): string {
    const { name, protocol, group, uses } = deployment;
    const nodes = protocol === 'Postgres' ? `postgres: ${group}, etcd: ${named(this.design.deployments, uses)?.group}` : group;
    return `run ${protocol}${attributes(protocols[protocol].settings?.(deployment) ?? null)} as ${name} on ${nodes}`;
  }

  private budget(budget: Budget): string {
    const { kind, targets, length, extras } = budget;
    const nodes = targets.join(' + ');
    if (kind === 'corrupt') return `corrupt ${nodes}`;
    if (kind === 'partition') return words(kind, withAttributes(time('for', length), ...extras));
    if (kind === 'loss' || kind === 'duplicate') return words(kind, '1%', nodes && `on ${nodes}`);
    const [verb, ...given] = this.verbAndAttributes(budget);
    const counted = this.counted(budget);
    const listsPlaces = budget.isOfPlaces && counted.includes('[');
    return words(kind === 'crash' && listsPlaces ? 'outage' : verb, counted, withAttributes(...given));
  }

  private verbAndAttributes({ kind, recovers, loses, length, extras }: Budget): [string, ...Optional[]] {
    const isImplied = kind !== 'timing' && length !== null && recovers === true && this.eitherFault(true, true, false);
    const common = [recovers !== null && !isImplied && `recovers: ${recovers}`, loses && `loses: ${loses}`, ...extras];
    if (kind !== 'timing') return [kind, time('for', length), ...common];
    if (length !== null) return ['pause', time('for', length)];
    return [extras.some((each) => each.startsWith('offset')) ? 'skew' : 'slow', ...common];
  }

  private counted(budget: Budget): string {
    const { kind, count, isOfPlaces, targets } = budget;
    if (budget.stake) {
      const areAll = this.design.groups.every(({ name, weight }) => weight === null || targets.includes(name));
      return `${budget.stake}% of ${areAll ? 'stake' : `stake(${targets.join(' + ')})`}`;
    }
    const inNumber = (label: string) => (count === 1 ? label : `${label}${label.endsWith('x') ? 'es' : 's'}`);
    const number = count === 1 ? this.eitherFault('any', 'any', '1') : count;
    const labeled = this.labelsOf(budget).map((label) => `${number} ${named(this.design.groups, label) ? label : inNumber(label)}`);
    if (!isOfPlaces) {
      const nodes = `${count} of ${targets.join(' + ') || 'nodes'}`;
      const chosen = this.eitherFault(nodes, ...labeled);
      return this.usesLabels ? chosen : nodes;
    }
    const unit = inNumber(this.either('zone', 'domain'));
    const places = list(targets.length > 0 ? targets : innermostZones(this.design));
    const listed = words(`${count}`, kind !== 'outage' && kind !== 'crash' && unit, `of [${places}]`);
    const chosen = this.either(listed, ...labeled);
    return this.usesLabels ? chosen : listed;
  }

  /** The labels that count exactly the targets of a budget. */
  private labelsOf({ kind, isOfPlaces, targets }: Budget): string[] {
    if (kind === 'cut') return targets.length === 0 ? ['link'] : [];
    if (targets.length === 0) return [isOfPlaces ? 'zone' : 'node'];
    if (!isOfPlaces) return targets.length === 1 && named(this.design.groups, targets[0]!) ? [...targets] : [];
    const domains = namesOf(this.design.domains);
    const counts = (label: string) => domains.filter((name) => label === 'domain' || this.labels.get(name) === label);
    return ['domain', 'provider', 'duct'].filter((label) => String(counts(label).toSorted()) === String(targets.toSorted()));
  }

  private service({ name, lines, survives, availability, downtime, serves, loadGoals }: Service): string {
    const goals = survives.map(({ model, rto, rpo }) => ({ model, limits: withAttributes(time('rto', rto), time('rpo', rpo)) }));
    const modelsWith = (limits: string) => list(goals.filter((goal) => goal.limits === limits).map(({ model }) => model));
    const body = [
      ...this.lines(lines),
      ...new Set(goals.map(({ limits }) => words('survives', modelsWith(limits), limits))),
      availability && `requires availability >= ${availability}%`,
      downtime !== null && `requires downtime <= ${downtime}s`,
      ...loadGoals.map((goal) => `requires ${goal}`),
      serves && words(`requires serves ${serves.side} when cut off`, serves.from && `from ${serves.from}`),
    ];
    return `service ${name} { ${list(body, '  ')} }`;
  }

  private lines(lines: readonly Line[]): string[] {
    const items = lines.map(({ edge, need }) => ({ edge, text: this.need(need) }));
    const edges = [...new Set(lines.map(({ edge }) => edge))];
    const joined = edges.map((edge) => `${edge} ${list(items.filter((item) => item.edge === edge).map(({ text }) => text))}`);
    const separate = items.map(({ edge, text }) => `${edge} ${text}`);
    // A request keeps its worker during later needs, so then their order is more than a spelling.
    const holdsWorkers = this.design.groups.some(({ extras }) => extras.some((extra) => extra.startsWith('workers')));
    return this.either(joined, holdsWorkers ? separate : separate.toReversed());
  }

  private need(need: Need): string {
    if ('owner' in need && need.owner) return this.need({ ...need, name: `own(${need.name})`, owner: undefined });
    switch (need.kind) {
      case 'part':
      case 'all':
        return need.name;
      case 'majority':
        return `majority(${need.name})`;
      case 'atleast':
        return `atleast(${need.count}, ${need.name})`;
      case 'weighted':
        return `weighted(${need.name}, threshold: ${need.count})`;
      case 'share': {
        const share = this.percentage(need.percent);
        return need.isWeighted ? `weighted(${need.name}, threshold: ${share})` : `atleast(${share}, ${need.name})`;
      }
      case 'serving':
        return `serving(${need.rate}/s, ${need.name})`;
      case 'called': {
        const { name, calls, cache, keys, extras = [] } = need;
        const key = keys && `key: ${keys.isSkewed ? `zipf(${keys.count}, 1)` : `uniform_key(${keys.count})`}`;
        return `serving${attributes(name, calls !== 1 && `calls: ${calls}`, cache && `behind: ${cache.name}, hits: ${cache.hits}%`, key, ...extras)}`;
      }
      case 'active':
        return `failover(${need.name}, after: ${this.duration(need.after)})`;
      case 'failover':
        return `failover(${list(need.of.map((item) => this.need(item)))}, after: ${this.duration(need.after)})`;
      case 'grace':
        return `grace(${list(need.of.map((item) => this.need(item)))}, for: ${this.duration(need.lasts)})`;
      case 'some':
        return this.some(need.count, need.of);
    }
  }

  private some(count: number, of: readonly Need[]): string {
    const items = of.map((item) => this.need(item));
    const spellings = [`atleast(${count}, [${list(items)}])`];
    spellings.push(`atleast(${Math.floor((100 * count) / items.length)}%, [${list(items)}])`);
    if (count === 1) spellings.push(`(${items.join(' or ')})`);
    if (count === items.length) spellings.push(`(${items.join(' and ')})`);
    if (count === Math.floor(items.length / 2) + 1) spellings.push(`majority([${list(items)}])`);
    return this.either(...spellings);
  }
}
