import { formatDuration } from '../../../base/units.ts';
import { expand } from '../../../language/model/expand/expand.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { Value } from '../../../language/model/values.ts';
import type { Setting } from '../cluster.ts';
import type { SourceFacts } from '../facts.ts';
import { type Difference, literal, type Substitution } from './substitution.ts';

export interface SettingsSubstitution extends Pick<Substitution, 'differences' | 'doubts' | 'unreadSettings'> {
  apply(code: SystemCode): SystemCode;
}

const none: SettingsSubstitution = { differences: [], doubts: [], unreadSettings: [], apply: (code) => code };
const nsPerMs = 1e6;

/** Gives the `run` line of a product the settings of the sources of its nodes. */
export function settingsFor(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  sources: readonly SourceFacts[],
): SettingsSubstitution {
  const run = code.runs[deployment.index];
  if (run?.product === undefined) return none;
  const source = sources.find(({ products }) => products?.some(({ name }) => name === run.product));
  const product = source?.products?.find(({ name }) => name === run.product);
  if (!source || !product) {
    // A product can bring another one along on the same nodes.
    const isUsed = system.deployments.some(({ uses }) => uses.some(({ providers }) => providers.includes(deployment.index)));
    const isBroughtAlong = isUsed && sources.every(({ products = [] }) => products.length > 0);
    return isBroughtAlong ? none : { ...none, doubts: [`dsys doesn't recognize \`${run.product}\` in it`] };
  }
  const parameters = system.protocols[deployment.protocol]?.parameters ?? [];
  const isRead = (name: string): boolean => Object.hasOwn(product.settings, name) || product.readable.includes(name);
  const kept = run.arguments.filter(({ name }) => !isRead(name));
  const given = parameters.flatMap(({ name, type }) => {
    const setting = product.settings[name];
    const span = run.arguments.find((argument) => argument.name === name)?.value.span ?? run.nameSpan;
    return setting ? [{ name, value: literal(plainValue(setting), type, span), span }] : [];
  });
  const apply = (each: SystemCode): SystemCode => ({
    ...each,
    runs: each.runs.with(deployment.index, { ...run, arguments: [...kept, ...given] }),
  });
  const deployed = expand(apply(code)).system?.deployments[deployment.index]?.arguments;
  const differences = parameters.flatMap(({ name, type }): Difference[] => {
    const text = (value: Value | undefined): string => valueText(value, type.kind === 'Duration');
    const modeled = deployment.arguments.find((argument) => argument.name === name);
    const setting = product.settings[name];
    const value = deployed?.find((argument) => argument.name === name)?.value ?? (setting && plainValue(setting));
    if (!isRead(name) || (!setting && !modeled?.span) || value === undefined || text(value) === text(modeled?.value)) return [];
    const places = { address: source.address, at: setting?.at ?? source.at, modelAt: modeled?.span ?? run.nameSpan };
    return [{ kind: 'setting', name, deployed: text(value), modeled: text(modeled?.value), ...places }];
  });
  return { differences, doubts: [], unreadSettings: kept.map(({ name }) => name), apply };
}

function plainValue({ value, isDuration }: Setting): Value {
  if (typeof value === 'object') return { kind: 'list', items: value };
  return isDuration ? Number(value) * nsPerMs : value;
}

function valueText(value: Value | undefined, isDuration: boolean): string {
  if (typeof value === 'number' && isDuration) return formatDuration(value);
  if (typeof value !== 'object' || value === null) return String(value);
  return value.kind === 'list' ? `[${value.items.map((item) => valueText(item, false)).join(', ')}]` : JSON.stringify(value);
}
