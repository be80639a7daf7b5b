import { library, libraryFile, runnableFiles } from '../../support/library.ts';
import type { Dice } from './random-files.ts';

/** The library files whose protocols run without other protocols and without slices. The examples cover the others. */
export const standaloneProtocols = runnableFiles.filter((path) => !/^product |^ {2}(uses |\w+: Quorum,$)/m.test(library.read(path) ?? ''));

/** A file that deploys a protocol of the library with its defaults, on nodes in random zones and under random faults. */
export function randomDeployment(path: string, dice: Dice): string {
  const protocol = dice.pick(libraryFile(path).protocols);
  const zones = ['a', 'b', 'c'].slice(0, dice.int(2, 3));
  const roles = protocol.roles.map(({ name }) => name);
  const groups = (roles.length > 0 ? roles : ['member']).map((role) => `${role}_nodes`);
  const nodes = groups.map((group) => {
    const placement = Array.from({ length: dice.int(1, 6) }, () => dice.pick(zones));
    return `node ${group}[${placement.length}] in [${placement.join(', ')}]`;
  });
  const recovers = (): string => dice.pick(['', ' with (recovers: true)']);
  const budget = (): string =>
    dice.pick([
      `outage 1 of [${dice.pick(zones)}]${recovers()}`,
      `outage 1 of [${zones.join(', ')}]${recovers()}`,
      `crash 1 of ${dice.pick(groups)}${recovers()}`,
      `crash 1 of ${dice.pick(zones)}${recovers()}`,
      `byzantine 1 of ${dice.pick(zones)}`,
      'partition with (for: 10min)',
    ]);
  const on = roles.length > 0 ? roles.map((role, at) => `${role}: ${groups[at]}`).join(', ') : groups[0];
  return `import ${protocol.name} from "dsys/${path}"
system Generated {
  zone ${zones.join(', ')}
  ${nodes.join('\n  ')}
  timing ${dice.pick(['partially_synchronous', 'synchronous'])}(delay: 10ms)
  faults One { ${budget()} }
  faults Two { ${budget()}  ${budget()} }
  run ${protocol.name} on ${on}
}
`;
}
