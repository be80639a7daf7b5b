import type { Explanation } from '../../base/explanation/explanation.ts';
import type { Finding, Label } from '../../base/finding.ts';
import { labelFact } from './facts.ts';
import { labelFaultLine } from './faults.ts';
import { writeHeadline, writeLine } from './headline.ts';

/** The fields of a finding that follow from its explanation. */
export function tell(explanation: Explanation): Required<Pick<Finding, 'explanation' | 'message' | 'labels'>> {
  return { explanation, message: `${writeLine(explanation)}.`, labels: listLabels(explanation) };
}

/** A finding that describes no harm has only its message. */
export function headlineOf({ explanation, message }: Pick<Finding, 'explanation' | 'message'>): string {
  return explanation ? writeHeadline(explanation) : message.replace(/\.$/, '');
}

export function listLabels({ trigger, facts, asides = [] }: Explanation): Label[] {
  return [
    ...[...facts, ...asides].flatMap((fact) => (fact.span ? { span: fact.span, message: labelFact(fact) } : [])),
    ...(trigger.lines ?? []).map((line) => ({ span: line.span, message: labelFaultLine(line) })),
  ];
}
