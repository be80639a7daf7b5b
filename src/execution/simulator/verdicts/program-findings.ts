import type { Finding } from '../../../findings/finding.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { ProgramFault } from '../foreign-program.ts';

/** The parts of DS5010 that depend on how the program failed. */
export const programAdvice: Readonly<Record<ProgramFault, Pick<Finding, 'why' | 'help'>>> = {
  throws: {
    why: 'This ends a real process too.',
    help: "Handle this case. The run's trace has the messages before it, and what the program has logged to standard error.",
  },
  loops: {
    why: 'Simulated time passes only while programs wait, so a loop that watches the clock never ends.',
    help: 'Look for an endless loop, or wait with a timer.',
  },
  floods: {
    why: 'This is far more than any workload needs, so the run would hardly end.',
    help: 'Look for messages that answer each other, retries that multiply, or polling without a delay.',
  },
  memory: { why: "Every run has limits, so that a program can't exhaust the machine.", help: 'Look for state that only grows.' },
  protocol: {
    why: "Standard output is the network. Each line must be a message in Maelstrom's format.",
    help: 'Correct the message, or log to standard error instead.',
  },
  unsupported: {
    why: 'A run must depend only on its seed, so a program has no sockets, threads, signals or other processes.',
    help: 'Leave that part out of the program that you simulate.',
  },
};

export function nondeterminismFinding(scenario: Scenario, seed: number): Finding {
  return {
    code: 'DS5010',
    severity: 'error',
    span: scenario.nameSpan,
    message: `the program isn't deterministic: seed ${seed} of \`${scenario.name}\` gave two different runs`,
    why: 'Failures of such a program can be neither repeated nor shrunk, and a pass says little about the next run.',
    help: 'Look for state on shared objects such as `Buffer`, and for uses of `WeakRef`, `Intl` or the real clock.',
    witness: { kind: 'run', scenario: scenario.name, seed, time: 0 },
  };
}
