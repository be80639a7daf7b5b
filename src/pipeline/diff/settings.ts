import type { Versions } from '../../base/versions.ts';
import type { Severities } from '../../findings/finding.ts';
import type { LocalChange } from './change.ts';
import { levels } from './findings.ts';

/** The parts of a `dsys.json` that decide how much is checked. */
export interface Settings {
  readonly severity?: Severities;
  readonly strict?: boolean;
  readonly limits?: Readonly<Record<string, number>>;
}

/** The limits that change how long a command takes, but not what it checks. */
const harmlessLimits: readonly string[] = ['jobs', 'shrinkRuns', 'effort'];

/** The settings that let more pass than before, even if they hide nothing yet. */
export function settingChanges({ old, now }: Versions<Settings>): LocalChange[] {
  const severities = Object.keys({ ...old.severity, ...now.severity }).flatMap((code) => {
    const [before, after] = [old.severity?.[code], now.severity?.[code]];
    // A code's own severity depends on the finding, so it may be an error.
    if (after === undefined) return before === 'error' ? [`no longer makes ${code} an error`] : [];
    if (levels.indexOf(after) >= levels.indexOf(before ?? 'error')) return [];
    return [after === 'off' ? `turns ${code} off` : `${before ? 'lowers' : 'sets'} ${code} to \`${after}\``];
  });
  const limits = Object.keys({ ...old.limits, ...now.limits }).flatMap((name) => {
    const [before, after] = [old.limits?.[name], now.limits?.[name]];
    if (harmlessLimits.includes(name) || (before !== undefined && after !== undefined && after >= before)) return [];
    return [`changes the limit \`${name}\`: ${before ?? 'the default'} → ${after ?? 'the default'}`];
  });
  return [...severities, ...limits, ...(old.strict && !now.strict ? ['is no longer `strict`'] : [])].map((text) => ({
    effect: 'worse',
    kind: 'settings',
    text: `dsys.json ${text}`,
    span: null,
  }));
}
