import type { CompiledProperty } from '../../compiler/program.ts';
import { type Claim, type LemmasCode, withLemmas } from '../../language/model/lemmas.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { RandomWalk, type WalkStep } from './random-walk.ts';
import type { Failure } from './result.ts';
import { type SmallDeployment, smallDeployments } from './small-deployments.ts';
import type { TransitionSystem } from './transition-system.ts';

/* A guard against mistakes in the translation: runs the compiled protocol, and checks the claims that the solver has accepted. */

/** Sizes above `usualSize` are tried only until one of them meets the premises. */
const [usualSize, maxSize] = [4, 7];
const [walks, walkLength] = [20, 60];

/** A run that breaks a claim. `untested` means that no small deployment was found that meets the premises and starts. */
export function testByRuns(lemmas: LemmasCode, { premises, hasDuplicates }: TransitionSystem): Failure | 'passed' | 'untested' {
  const code = withLemmas(lemmas.protocol, lemmas);
  let hasRun = false;
  for (let size = 1; size <= (hasRun ? usualSize : maxSize); size++) {
    for (const deployment of smallDeployments(code, premises, size)) {
      const outcome = testDeployment(deployment, lemmas.claims, hasDuplicates);
      if (typeof outcome === 'object') return outcome;
      hasRun ||= outcome === 'passed';
    }
  }
  return hasRun ? 'passed' : 'untested';
}

function testDeployment(
  { system, mayLoseDisks }: SmallDeployment,
  claims: readonly Claim[],
  hasDuplicates: boolean,
): ReturnType<typeof testByRuns> {
  const walk = RandomWalk.of(system, { mayLoseDisks, hasDuplicates });
  if (!walk) return 'untested';
  let outcome: ReturnType<typeof testByRuns> = 'untested';
  let shortest = Number.POSITIVE_INFINITY;
  for (let seed = 1; seed <= walks; seed++) {
    const taken: WalkStep[] = [];
    for (const step of walk.steps(seed, walkLength)) {
      if (step) taken.push(step);
      if (taken.length >= shortest) break;
      if (outcome === 'untested') outcome = 'passed';
      const claim = claims.find((each) => violationOf(each, walk) !== null);
      if (!claim) continue;
      const steps = taken.map((each) => stepText(each, walk, system));
      const run = { deployment: deploymentText(system, walk), steps, violation: violationOf(claim, walk) ?? '' };
      outcome = { claim: claim.name, claimSpan: claim.nameSpan, step: null, span: claim.nameSpan, counterexample: null, run };
      shortest = taken.length;
    }
  }
  return outcome;
}

/** Unlike an invariant, a lemma doesn't claim that its evaluation has no error. */
function violationOf({ name, kind }: Claim, { program, instances, members }: RandomWalk): string | null {
  const property = program.invariants.find((each) => each.name === name) as CompiledProperty;
  const violation = property.check(instances, members, members, -1);
  const error = violation === null ? null : property.failure(instances, members, members, -1);
  return error && (kind === 'lemma' || error.kind === 'limit') ? null : violation;
}

function deploymentText({ deployments, protocols, nodes }: System, { program }: RandomWalk): string[] {
  const { members, roles, arguments: given } = deployments[0] as Deployment;
  const settings = (protocols[0]?.parameters ?? []).flatMap(({ name, type }, at) => {
    const argument = given[at];
    return argument?.span ? `${name} = ${program.format(program.fromValue(argument.value, type), type)}` : [];
  });
  return [
    `n = ${members.length}`,
    ...settings,
    ...roles.map((role) => `${role.name} = {${role.nodes.map((node) => nodes[node]?.name).join(', ')}}`),
  ];
}

function stepText({ kind, node, name, sender = 0, fields = [] }: WalkStep, { program }: RandomWalk, { nodes }: System): string {
  const self = nodes[node]?.name;
  const declared = (kind === 'message' ? program.messages : kind === 'operation' ? program.operations : []).find(
    (each) => each.name === name,
  );
  const payload = `${name}(${declared?.fields.map((field, at) => `${field.name}: ${program.format(fields[at], field.type)}`).join(', ')})`;
  return {
    start: `${self} starts`,
    recover: `${self} recovers`,
    crash: `${self} crashes`,
    wipe: `${self} crashes and loses its disk`,
    message: `${self} receives ${payload} from ${nodes[sender]?.name}`,
    timeout: `the timer ${name} fires on ${self}`,
    operation: `${nodes[sender]?.name} calls ${payload} on ${self}`,
  }[kind];
}
