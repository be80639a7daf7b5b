import { uniqueBy } from '../../../base/unique-by.ts';
import type { System } from '../../../language/model/system.ts';
import type { Call, SourceFacts } from '../facts.ts';
import type { SourceInventory } from './inventory.ts';
import { partsBehind } from './reliance.ts';
import type { Substitution } from './substitution.ts';

export interface MissingCall {
  readonly caller: Substitution;
  readonly call: Call;
  readonly target: SourceFacts;
  /** The services that need the caller. */
  readonly services: readonly string[];
}

/** The calls of needed workloads for which no service has both the caller and the target. */
export function missingCalls(system: System, substitutions: readonly Substitution[], inventory: SourceInventory): readonly MissingCall[] {
  const services = system.services
    .filter(({ external }) => external === null)
    .map(({ name, index }) => ({
      name,
      hard: partsBehind(system, `service ${index}`, 'hard'),
      all: partsBehind(system, `service ${index}`, 'all'),
    }));
  return substitutions.flatMap((caller) => {
    const users = services.filter(({ hard }) => hard.has(caller.part));
    if (users.length === 0) return [];
    const covered = new Set(substitutions.flatMap(({ part, facts }) => (users.some(({ all }) => all.has(part)) ? facts : [])));
    const missing = caller.facts
      .flatMap(({ calls = [] }) => calls)
      .flatMap((call): MissingCall[] => {
        const targets = inventory.targetsOf(call);
        const [target] = targets;
        return !target || targets.some((each) => covered.has(each))
          ? []
          : [{ caller, call, target, services: users.map(({ name }) => name) }];
      });
    return uniqueBy(missing, ({ target }) => target);
  });
}
