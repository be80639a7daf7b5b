import { listed, pluralOf } from '../../../base/units.ts';
import type { Budget, Domain, File, SystemMember } from '../generated/ast.ts';
import { spanOfProperty } from '../syntax.ts';
import type { Declaration, NameIndex, Use } from './context.ts';

/** A budget counts these without any `domain` line. */
const given: ReadonlySet<string> = new Set(['zone', 'domain']);

/**
 * Indexes the `provider` of `domain provider aws = …` and of `outage any provider`. A label has no line of its own, and joins domains
 * across parts and variants. So its first mention in the file declares it, unless a `part` line does.
 */
export function indexLabels({ declarations }: File, known: NameIndex): NameIndex {
  const lines = declarations.flatMap((node): readonly SystemMember[] =>
    node.$type === 'System' || node.$type === 'Part' ? node.members : [],
  );
  const domains = lines.flatMap(listDomains).filter(({ noun }) => noun !== undefined && !given.has(noun));
  if (domains.length === 0) return { declarations: [], uses: [], hovers: [] };
  const resolved = new Set(known.uses.map(({ span }) => span.start));
  const budgets = lines
    .flatMap((line): readonly Budget[] => (line.$type === 'FaultModel' ? line.budgets : []))
    .filter((budget) => budget.unit !== undefined && !resolved.has(spanOfProperty(budget, 'unit').start));
  const labels: Declaration[] = [];
  const uses: Use[] = [];
  for (const [word, own] of Map.groupBy(domains, ({ noun }) => noun as string)) {
    const ofCopies = known.declarations.find(({ kind, name, isPlural }) => kind === 'copy' && name === word && isPlural);
    const declaration = ofCopies ?? declareLabel(word, own);
    if (!ofCopies) labels.push(declaration);
    for (const domain of own.slice(ofCopies ? 0 : 1)) uses.push({ span: spanOfProperty(domain, 'noun'), declaration });
    for (const budget of budgets.filter(({ unit }) => unit === word || unit === pluralOf(word)))
      uses.push({ span: spanOfProperty(budget, 'unit'), declaration });
  }
  return { declarations: labels, uses, hovers: [] };
}

function listDomains(line: SystemMember): readonly Domain[] {
  if (line.$type === 'Change') return line.lines.filter((member) => member.$type === 'Domain');
  return line.$type === 'Domain' ? [line] : [];
}

function declareLabel(name: string, domains: readonly Domain[]): Declaration {
  const span = spanOfProperty(domains[0] as Domain, 'noun');
  const names = listed([...new Set(domains.map((domain) => domain.name))]);
  const documentation = `The label of ${names}. \`outage any ${name}\` allows the failure of any one of them.`;
  return { kind: 'label', name, uri: span.uri, span, nameSpan: span, documentation, detail: `domain ${name} …` };
}
