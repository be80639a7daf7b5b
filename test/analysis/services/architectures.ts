import * as fc from 'fast-check';

/* Small generated architectures, and a brute force for them that shares no code with dsys. */

export type Item = { name: string } | { count: number; group: string } | { count: number; of: Item[] };
interface Lines {
  needs: Item[];
  starts: Item[];
}

const zones = ['a', 'b', 'c'];
const groups = ['x', 'y', 'z'];
const services = ['P', 'Q', 'R'];

/** These can have a cycle of needs that runs through an alternative. */
export const uncheckedArchitectures = fc
  .record({
    placements: fc.tuple(...[3, 2, 2].map((most) => fc.array(fc.constantFrom(...zones), { minLength: 1, maxLength: most }))),
    downs: fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 8, maxLength: 8 }),
    hasRegion: fc.boolean(),
    crashes: fc.nat(2),
    outages: fc.nat(1),
    mayHaveCycles: fc.boolean(),
  })
  .chain((base) => {
    const sizeOf = (group: string) => base.placements[groups.indexOf(group)]?.length ?? 0;
    const ofNodes = fc
      .constantFrom(...groups)
      .chain((group) => fc.integer({ min: 1, max: sizeOf(group) }).map((count) => ({ count, group })));
    const order = ['E', 'x', 'log', 'y', ...services];
    const linesOf = (owner: string, least: number) => {
      const others = order.filter(
        (name, at) => !groups.includes(name) && name !== owner && (base.mayHaveCycles || at < order.indexOf(owner)),
      );
      const leaf: fc.Arbitrary<Item> = fc.oneof(
        ofNodes,
        fc.constantFrom(...others).map((name) => ({ name })),
      );
      const choice = (part: fc.Arbitrary<Item>): fc.Arbitrary<Item> =>
        fc.array(part, { minLength: 2, maxLength: 3 }).chain((of) => fc.integer({ min: 1, max: 2 }).map((count) => ({ count, of })));
      const item = fc.oneof(leaf, choice(fc.oneof(leaf, leaf, choice(leaf))));
      return fc.record({ needs: fc.array(item, { minLength: least, maxLength: least + 1 }), starts: fc.array(item, { maxLength: 1 }) });
    };
    const lines = Object.fromEntries(order.slice(1).map((owner) => [owner, linesOf(owner, services.includes(owner) ? 1 : 0)]));
    return fc.record(lines).map((found) => ({ ...base, lines: found as Record<string, Lines> }));
  });

export type Architecture = typeof uncheckedArchitectures extends fc.Arbitrary<infer T> ? T : never;

const namesOf = (item: Item): string[] => ('of' in item ? item.of.flatMap(namesOf) : ['name' in item ? item.name : item.group]);
const survives = (item: Item, lost: string): boolean =>
  'of' in item ? item.of.filter((part) => survives(part, lost)).length >= item.count : !namesOf(item).includes(lost);

/** An owner of lines, and an alternative of it that depends on the owner in turn. */
export function selfSupport({ lines }: Architecture): [owner: string, alternative: string] | undefined {
  const named = (owner: string) => (lines[owner]?.needs ?? []).flatMap(namesOf);
  for (const [owner, { needs }] of Object.entries(lines)) {
    for (const alternative of named(owner).filter((name) => needs.every((item) => survives(item, name)))) {
      const reached = new Set([alternative]);
      for (const name of reached) for (const next of [...named(name), ...(name === 'log' ? ['x'] : [])]) reached.add(next);
      if (reached.has(owner)) return [owner, alternative];
    }
  }
  return undefined;
}

/** Turns the needs that close such a cycle into `starts_after` lines. */
function withoutSelfSupport(of: Architecture): Architecture {
  const [owner, alternative] = selfSupport(of) ?? [];
  if (owner === undefined || alternative === undefined) return of;
  const { needs, starts } = of.lines[owner] as Lines;
  const moved = needs.filter((item) => namesOf(item).includes(alternative));
  const kept = needs.filter((item) => !moved.includes(item));
  const own = { needs: kept.length > 0 ? kept : [{ count: 1, group: 'z' }], starts: [...starts, ...moved] };
  return withoutSelfSupport({ ...of, lines: { ...of.lines, [owner]: own } });
}

export const architectures = uncheckedArchitectures.map(withoutSelfSupport);

/** A list must not repeat an item, so a repetition is wrapped in thresholds that don't change its meaning. */
const disguised = (text: string, at: number, all: string[]): string =>
  all.indexOf(text) === at ? text : `${'atleast(1, ['.repeat(at)}${text}${'])'.repeat(at)}`;

const itemText = (item: Item): string =>
  'name' in item
    ? item.name
    : `atleast(${item.count}, ${'group' in item ? item.group : `[${item.of.map(itemText).map(disguised).join(', ')}]`})`;

/** The chance that each group, zone and external service is down. */
const downOf = ({ downs }: Architecture, name: string) => (downs[[...groups, ...zones, 'r', 'E'].indexOf(name)] as number) / 100;

export function textOf(of: Architecture): string {
  const up = (name: string) => `(availability: ${Math.round(100 - 100 * downOf(of, name))}%)`;
  const [a, b, c] = zones.map((zone) => `zone ${zone} ${up(zone)}`);
  const blocks = Object.entries(of.lines).map(([name, { needs, starts }]) => {
    const lines = [...needs.map((item) => `needs ${itemText(item)}`), ...starts.map((item) => `starts_after ${itemText(item)}`)];
    return `${services.includes(name) ? 'service' : 'dependencies of'} ${name} {\n${lines.join('\n')}\n}`;
  });
  return `protocol Log {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  pauses never
}
system S {
${of.hasRegion ? `zone r ${up('r')} { ${a} ${b} }` : `${a} ${b}`} ${c}
${of.placements.map((placed, at) => `node ${groups[at]}[${placed.length}] in [${placed}] ${up(groups[at] as string)}`).join('\n')}
faults F { crash ${of.crashes} of nodes  outage ${of.outages} of [a, b, c] }
run Log as log on x
${blocks.join('\n')}
external E ${up('E')}
}`;
}

export function bruteForce(of: Architecture) {
  const nodes = of.placements.flatMap((placed, at) =>
    placed.map((zone, position) => ({ name: `${groups[at]}[${position}]`, group: groups[at] as string, zone })),
  );
  const events = [...nodes.map(({ name }) => name), ...zones, ...(of.hasRegion ? ['r'] : []), 'E'];
  const chances = events.map((event, at) => downOf(of, nodes[at]?.group ?? event));
  const size = of.placements[0]?.length ?? 0;
  const logNeeds = [...(of.lines.log?.needs ?? []), { count: Math.floor(size / 2) + 1, group: 'x' }];
  const needsOf = (unit: string): Item[] => (unit === 'log' ? logNeeds : (of.lines[unit]?.needs ?? []));
  const units = ['E', 'log', ...services];
  const met = (items: Item[], up: Set<string>): boolean => items.every((item) => holds(item, up));
  const holds = (item: Item, up: Set<string>): boolean => {
    if ('name' in item) return up.has(item.name);
    if ('of' in item) return item.of.filter((part) => holds(part, up)).length >= item.count;
    let left = 0;
    for (const { name, group } of nodes) if (group === item.group && up.has(name)) left++;
    return left >= item.count;
  };
  const simulate = (failed: Set<string>, unrepaired: string[] = []) => {
    // `x runs` stands for the needs of group x being met.
    const up = new Set([...units, ...nodes.map(({ name }) => name), ...groups.map((group) => `${group} runs`)]);
    for (const name of failed) up.delete(name);
    for (let before = -1; before !== up.size;) {
      before = up.size;
      for (const unit of units) if (!met(needsOf(unit), up)) up.delete(unit);
      for (const group of groups) if (!met(needsOf(group), up)) up.delete(`${group} runs`);
      for (const { name, group } of nodes) if (!up.has(`${group} runs`)) up.delete(name);
    }
    const back = new Set(up);
    const canStart = (name: string) => met(of.lines[name]?.starts ?? [], back);
    for (let before = -1; before !== back.size;) {
      before = back.size;
      for (const unit of units) if (met(needsOf(unit), back) && canStart(unit)) back.add(unit);
      for (const group of groups) if (met(needsOf(group), back)) back.add(`${group} runs`);
      for (const { name, group } of nodes)
        if (back.has(`${group} runs`) && (!failed.has(name) || (canStart(group) && !unrepaired.includes(name)))) back.add(name);
    }
    const stopped = [
      ...[...units, ...groups.map((group) => `${group} runs`)].filter((unit) => !back.has(unit)),
      ...nodes.flatMap(({ name, group }) => (failed.has(name) && (unrepaired.includes(name) || !canStart(group)) ? name : [])),
    ];
    return { up, back, stopped };
  };
  // Sets of events are bit masks, because there are thousands of them.
  const maskOf = (names: string[]) => events.reduce((mask, name, at) => (names.includes(name) ? mask | (1 << at) : mask), 0);
  const namesIn = (mask: number) => events.filter((_, at) => mask & (1 << at));
  const sizeOf = (mask: number): number => (mask === 0 ? 0 : 1 + sizeOf(mask & (mask - 1)));
  const takesDown = events.map((event) =>
    maskOf([
      ...nodes.filter(({ name, zone }) => [name, zone, zone === 'c' ? '' : 'r'].includes(event)).map(({ name }) => name),
      event === 'E' ? 'E' : '',
    ]),
  );
  const [zoneMask, unplanned] = [maskOf(zones), maskOf(['r', 'E'])];
  const known = new Map<number, ReturnType<typeof simulate>>();
  const states = Array.from({ length: 2 ** events.length }, (_, mask) => {
    const gone = takesDown.reduce((all, down, at) => (mask & (1 << at) ? all | down : all), 0);
    const state = known.get(gone) ?? simulate(new Set(namesIn(gone)));
    known.set(gone, state);
    const chance = chances.reduce((product, down, at) => product * (mask & (1 << at) ? down : 1 - down), 1);
    const isAllowed = (mask & unplanned) === 0 && sizeOf(mask & zoneMask) <= of.outages && sizeOf(mask & ~zoneMask) <= of.crashes;
    return { mask, size: sizeOf(mask), chance, isAllowed, up: state.up, back: state.back };
  });
  const smallest = (service: string, key: 'up' | 'back', most: number) =>
    states
      .filter((state) => state.size <= most && !state[key].has(service))
      .filter(({ mask }) => events.every((_, at) => !(mask & (1 << at)) || states[mask ^ (1 << at)]?.[key].has(service)))
      .map(({ mask }) => namesIn(mask).sort().join(' '))
      .sort();
  /** What is up after these failures, once all are repaired but those of the `slow` groups and zones. */
  const upBefore = (mask: number, slow: string[]) => {
    const goneBy = (names: string[]) =>
      nodes.filter(({ name, zone }) => names.includes(name) || names.includes(zone)).map(({ name }) => name);
    const failures = namesIn(mask);
    return simulate(new Set(goneBy(failures)), goneBy(failures.filter((name) => slow.includes(name.charAt(0))))).back;
  };
  /** Every state that failures and repairs can reach, the nearest first. Only the `recovering` kinds of faults are repaired. */
  const inTurn = (recovering: string[]) => {
    const kindOf = (fault: string) => (zones.includes(fault) ? 'outage' : 'crash');
    const goneBy = (faults: string[]) => nodes.flatMap(({ name, zone }) => (faults.includes(name) || faults.includes(zone) ? name : []));
    const stateOf = (before: string[], active: string[], steps: number) => {
      const { stopped } = simulate(new Set([...before, ...goneBy(active)]), goneBy(active));
      return { active, stopped, steps };
    };
    const reached = new Map([['', stateOf([], [], 0)]]);
    for (const { active, stopped, steps } of reached.values()) {
      for (const fault of [...nodes.map(({ name }) => name), ...zones]) {
        const room = (kindOf(fault) === 'crash' ? of.crashes : of.outages) - active.filter((each) => kindOf(each) === kindOf(fault)).length;
        if (active.includes(fault) ? !recovering.includes(kindOf(fault)) : room === 0) continue;
        const next = stateOf(
          stopped,
          active.includes(fault) ? active.filter((each) => each !== fault) : [...active, fault].sort(),
          steps + 1,
        );
        if (!reached.has(`${next.active} ${next.stopped}`)) reached.set(`${next.active} ${next.stopped}`, next);
      }
    }
    return [...reached.values()].map(({ active, stopped, steps }) => ({
      steps,
      isUp: (name: string) => !stopped.includes(name),
      /** What is up once all faults are repaired but those of the `slow` groups and zones. */
      upBefore: (slow: string[]) => simulate(new Set(stopped), goneBy(active.filter((fault) => slow.includes(fault.charAt(0))))).back,
    }));
  };
  return { services, states, smallest, upBefore, namesIn, inTurn };
}
