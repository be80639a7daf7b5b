import { serviceCallAttributes } from '../../model/builtins/services.ts';
import type { ServiceCallCode } from '../../model/system-code.ts';
import type { WorkloadCall } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOf, spanOfProperty } from '../syntax.ts';
import { elaborateAttributes } from './attributes.ts';
import type { SystemContext } from './system-context.ts';

/** An operation with the name of a service keeps its calls, which have parentheses. */
export function callsService({ operation, run, arguments: given }: WorkloadCall, system: SystemContext): boolean {
  if (given === undefined) return true;
  return run === undefined && system.services.has(operation) && system.offered('operations', operation).length === 0;
}

/** Returns null after reporting an error. */
export function elaborateServiceCall(
  node: WorkloadCall,
  caller: Pick<ServiceCallCode, 'workload' | 'clients'>,
  system: SystemContext,
): ServiceCallCode | null {
  const { context, scope, services } = system;
  const { operation: name } = node;
  const span = spanOfProperty(node, 'operation');
  const declaration = node.run === undefined ? services.get(name) : undefined;
  if (declaration === undefined) {
    reportUnknown(node, system);
    return null;
  }
  context.use(span, declaration);
  const extra = node.arguments ?? node.target;
  if (extra) {
    context.error('DS1242', spanOf(extra), `\`${name}\` is a service, so its needs decide where requests go`, {
      help: `Write \`call ${name} with (rate: 100/s)\`.`,
    });
  }
  const attributes = elaborateAttributes(node.attributes, serviceCallAttributes, 'a call of a service', span, scope, context);
  const retries = attributes.find((each) => each.name === 'retries');
  if (retries && !attributes.some((each) => each.name === 'timeout'))
    context.error('DS1244', retries.span, 'without a `timeout`, no request is ever retried', { help: 'Add one, as in `timeout: 1s`.' });
  return { ...caller, service: [...services.keys()].indexOf(name), attributes, span: spanOf(node) };
}

function reportUnknown(node: WorkloadCall, system: SystemContext): void {
  const { operation: name } = node;
  const span = spanOfProperty(node, 'operation');
  if (system.incomplete || system.file.incomplete || system.file.failed.has(name)) return;
  if (node.run !== undefined || system.offered('operations', name).length > 0) {
    const fixes = [{ title: `Write \`${name}()\``, edits: [{ span, text: `${name}()` }], preferred: true }];
    system.context.error('DS1242', span, `\`${name}\` is an operation, so its call needs parentheses`, { fixes });
    return;
  }
  const help = `Declare it, as in \`service ${name} { needs serving(web) }\`.`;
  system.context.error(
    'DS1240',
    span,
    `there is no service \`${name}\``,
    didYouMean(nearest(name, [...system.services.keys()]), span, help),
  );
}
