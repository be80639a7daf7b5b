/* Turns the forged messages of a counterexample into an `adversary`, so that the simulator can repeat the run. */
import type { CallHandle, Host, Instance, Payload, Program } from '../../../compiler/program.ts';
import type { AdversaryCode } from '../../../language/model/code.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { triggerHead } from '../../../language/model/trigger-names.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Counterexample } from '../search/violations.ts';
import { AdversaryScripts, type Script } from './adversary-script.ts';
import { SourceWriter } from './source-writer.ts';

/** A Byzantine node of a counterexample, with the messages and answers that it forged. */
export interface ByzantineNode extends Script {
  readonly node: number;
  /** The name of the generated adversary. */
  readonly name: string;
  readonly program: Program;
  /** Its answers, in the order of the calls that it receives. */
  readonly answers: readonly { readonly operation: number; readonly value: unknown }[];
}

/** The nodes that forge something in a run. Null if one of them does so in several deployments, which one adversary can't express. */
export function byzantineNodesIn(cache: StepCache, path: Counterexample['path'], name: string): readonly ByzantineNode[] | null {
  // The first plan finds the honest messages that are needed, so that the second can deliver them on time.
  const { scripts, isShared } = new AdversaryScripts(cache, path, new AdversaryScripts(cache, path).arrivals);
  const byzantineNodes: ByzantineNode[] = [];
  for (const [node, script] of scripts) {
    const answers = path
      .flatMap(({ outcome }) => (cache.nodeOf(outcome) === node ? (cache.outcomes.answers[outcome] ?? []) : []))
      .map(({ call, value }) => ({ ...(cache.calls[call] as CallHandle), value }));
    const [deployment, ...others] = [...script.deployments, ...answers.map((call) => call.deployment)];
    const program = cache.programs[deployment ?? -1];
    if (!program) continue;
    const runsTwice = cache.programs.filter(({ protocol }) => protocol === program.protocol).length > 1;
    if (runsTwice || others.some((other) => other !== deployment)) return null;
    if (isShared && byzantineNodes.some((other) => other.program !== program)) return null;
    const own = isShared || byzantineNodes.length === 0 ? name : `${name}_${byzantineNodes.length + 1}`;
    byzantineNodes.push({ ...script, node, name: own, program, answers });
  }
  return byzantineNodes;
}

/** The adversaries as source text. They send their messages as early as they can, and the scenario decides when those arrive. */
export function adversariesText(byzantineNodes: readonly ByzantineNode[], cache: StepCache): string {
  return [...Map.groupBy(byzantineNodes, ({ name }) => name)].map(([name, nodes]) => adversaryText(name, nodes, cache)).join('\n\n');
}

/** Several nodes follow the same adversary if they read each other's signatures. */
function adversaryText(name: string, nodes: readonly ByzantineNode[], { messages, system }: StepCache): string {
  const { program } = nodes[0] as ByzantineNode;
  const writer = new SourceWriter(system, program);
  const guarded = (node: number, conditions: readonly string[], lines: readonly string[]): readonly string[] => {
    const all = [...(nodes.length > 1 ? [`self == ${writer.of(node, { kind: 'Node' })}`] : []), ...conditions].join(' and ');
    if (all === '' || lines.length === 0) return lines;
    return lines.length === 1 ? [`if ${all} { ${lines[0]} }`] : [`if ${all} {`, ...indented(lines), '}'];
  };
  const starts = nodes.flatMap(({ node, rounds }) => guarded(node, [], rounds[0]?.lines ?? []));
  const reactions = nodes.flatMap(({ node, rounds }) =>
    rounds.flatMap(({ cue, lines }, at) =>
      cue
        ? [{ head: `m: ${messages.typeOf(cue.message).name}`, counter: 'cues_heard', lines: guarded(node, [`cues_heard == ${at}`], lines) }]
        : [],
    ),
  );
  const replies = nodes.flatMap(({ node, answers }) =>
    answers.map(({ operation, value }, at) => {
      const { name: called, result } = program.operations[operation] as Program['operations'][number];
      const reply = `reply${result.kind === 'Unit' ? '' : ` ${writer.of(value, result)}`}`;
      return { head: `op: ${called}`, counter: 'lies_told', lines: guarded(node, [`lies_told == ${at + 1}`], [reply]) };
    }),
  );
  const cases = [...reactions, ...replies];
  const { protocol, roles } = system.deployments[program.deployment] as Deployment;
  // If only one role handles an input, an adversary's handler runs only in that role, unless it names another.
  const handler = (head: string, lines: readonly string[]): readonly string[] => {
    const text = lines.length === 0 ? [`on ${head} { }`] : [`on ${head} {`, ...indented(lines), '}'];
    const replaced = system.protocols[protocol]?.handlers.filter(({ trigger }) => triggerHead(trigger) === head.split(' ').at(-1)) ?? [];
    const usual = roles.find((role) => replaced.length === 1 && role.name === replaced[0]?.role);
    if (!usual || lines.length === 0 || nodes.every(({ node }) => usual.nodes.includes(node))) return text;
    const own = new Set(nodes.map(({ node }) => [usual, ...roles].find((role) => role.nodes.includes(node))?.name));
    return [...own].flatMap((role) => [`role ${role} {`, ...indented(text), '}']);
  };
  const body = [
    ...new Set(cases.map(({ counter }) => `var ${counter} = 0`)),
    ...nodes.flatMap(({ variables }) => variables),
    ...handler('start', starts),
    ...[...Map.groupBy(cases, ({ head }) => head)].flatMap(([head, same]) =>
      handler(head, [`${same[0]?.counter} += 1`, ...same.flatMap(({ lines }) => lines)]),
    ),
  ];
  return [`adversary ${name} for ${program.protocol} {`, ...indented(body), '}'].join('\n');
}

const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

/** The same system and programs, with the generated adversaries appended to the written ones. */
export function withAdversaries(
  cache: StepCache,
  byzantineNodes: readonly ByzantineNode[],
): { readonly system: System; readonly programs: readonly Program[] } {
  const { system } = cache;
  const before = system.adversaries.length;
  const made = byzantineNodes.map(({ name, program }): AdversaryCode => {
    const { span, nameSpan } = system;
    return { name, protocol: program.protocol, state: [], handlers: [], functions: [], span, nameSpan };
  });
  const programs = cache.programs.map((program): Program => {
    if (!byzantineNodes.some((byzantine) => byzantine.program === program)) return program;
    const instantiateAdversary = (node: number, host: Host, adversary: number): Instance => {
      const byzantine = byzantineNodes[adversary - before];
      if (!byzantine) return program.instantiateAdversary(node, host, adversary);
      const instance = program.instantiate(node, host);
      const rounds = [...byzantine.rounds];
      const playRound = (): void => {
        for (const { message, to } of rounds.shift()?.sends ?? []) {
          host.send(node, to, cache.messages.kind[message] as number, cache.messages.payload[message] as Payload);
        }
      };
      instance.start = playRound;
      instance.message = playRound;
      const answers = [...byzantine.answers];
      instance.operation = (_, call) => {
        const answer = answers.shift();
        if (answer) host.replyCall(node, call, answer.value);
      };
      return instance;
    };
    return Object.assign(Object.create(program) as Program, { instantiateAdversary });
  });
  return { system: { ...system, adversaries: [...system.adversaries, ...made] }, programs };
}
