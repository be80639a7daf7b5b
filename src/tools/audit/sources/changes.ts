import { inBoth, type Versions } from '../../../base/versions.ts';
import type { LocalChange } from '../../../pipeline/diff/change.ts';
import { figuresOf, findingChanges, type KnownFinding } from '../../../pipeline/diff/findings.ts';
import { statementChanges } from '../../../pipeline/diff/statements.ts';
import type { ModelAudit } from './compare.ts';

/** How the goals of a model fare on the new infrastructure, compared with the old. */
export function sourceChanges(audits: Versions<ModelAudit>): readonly LocalChange[] {
  const known = inBoth(audits, ({ findings }) =>
    findings.map((finding): KnownFinding => {
      const { service, deployment, faultModel, severity, message } = finding;
      const subject = service === undefined && deployment === undefined ? message : `${service} ${deployment} ${faultModel}`;
      return { finding, level: severity, subject, faults: null };
    }),
  );
  const findings = findingChanges(known, ({ old, now }) => (figuresOf(old.finding) === figuresOf(now.finding) ? 'no' : 'unknown'));
  const gaps = inBoth(audits, ({ statements }) => statements.filter(({ kind }) => kind === 'not-checked' || kind === 'risk'));
  const changes = [...findings, ...statementChanges(gaps, (old, now) => old === now, findings)];
  // A problem also disappears when its source can no longer be compared.
  return changes.filter(({ effect }) => effect !== 'better' || audits.now.isComplete);
}
