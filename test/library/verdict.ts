import { summaryOf } from '../../src/pipeline/summary.ts';
import { checkedFile } from '../support/library.ts';
import { told } from '../support/told.ts';

/** What `dsys check` says about a text. */
export function verdictOf(text: string) {
  const report = checkedFile('verdict.dsys', text);
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const said = (kind?: string): string =>
    summaryOf(report, { scenarios: 'apart' })
      .flatMap((each) => (kind === undefined || each.kind === kind ? each.text : []))
      .join('\n');
  return { report, errors, said, messages: errors.map((finding) => `${finding.code} ${told(finding)}`).join('\n') };
}

/** A system with this body, and the imports of the products that it runs. */
export function systemText(body: string): string {
  const names = new Set([...body.matchAll(/\brun (\w+)/g)].map(([, name]) => name));
  const imports = [...names].map(
    (name) => `import ${name} from "dsys/${name === 'ManagedFailover' ? 'replication/managed_failover' : 'products'}"`,
  );
  return `${imports.join('\n')}\nsystem S {\n${body}\n}`;
}
