import { Facts } from '../../src/analysis/facts/facts.ts';
import { requirementReplay } from '../../src/analysis/replay/replays.ts';
import { evaluateRequirement } from '../../src/analysis/rules/evaluate.ts';
import type { Replay } from '../../src/findings/replay.ts';
import type { ProtocolCode, Requirement } from '../../src/language/model/code.ts';
import type { System } from '../../src/language/model/system.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { checkedFile, libraryEntries } from './library.ts';

/** A requirement, the system of `test/library-tests` that is written to violate it, and the replay of that violation. */
export interface BrokenRequirement {
  /** `Raft: byzantine == 0` */
  readonly name: string;
  readonly protocol: ProtocolCode;
  readonly requirement: Requirement;
  readonly text: string;
  readonly code: SystemCode;
  readonly system: System;
  readonly replay: Replay;
}

/** One for each requirement in a file of the library. `path` is as in an import: `consensus/raft`. */
export function breakRequirements(path: string): BrokenRequirement[] {
  const report = checkedFile(`test/library-tests/${path}.dsys`);
  return libraryEntries(path, report).flatMap(({ protocol, outside }) =>
    protocol.requirements.map((requirement, clause) => {
      const { code, system } = outside[clause]![0]!;
      const name = `${protocol.name}: ${requirement.text.replace(/\s+/g, ' ')}`;
      return { name, protocol, requirement, text: report.text, code, system: system!, replay: findReplay(system!, protocol.name, clause) };
    }),
  );
}

function findReplay(system: System, protocol: string, clause: number): Replay {
  for (const deployment of system.deployments) {
    const { name, requirements } = system.protocols[deployment.protocol]!;
    if (name !== protocol) continue;
    for (const model of [null, ...system.faultModels]) {
      const facts = new Facts(system, deployment, model);
      const outcome = evaluateRequirement(requirements[clause]!, facts);
      if (outcome.holds === false) return requirementReplay(requirements[clause]!, outcome, facts);
    }
  }
  throw new Error(`${system.name} meets requirement ${clause} of ${protocol}.`);
}
