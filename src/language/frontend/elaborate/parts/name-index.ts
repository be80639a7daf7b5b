import { contains, type Span, spanNear } from '../../../../base/source.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { textKey } from '../../../model/span-key.ts';
import type * as ast from '../../generated/ast.ts';
import { documentationOf, spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import type { Declaration, NameIndex, Use } from '../context.ts';
import type { FlatSystem } from './flat-system.ts';
import type { Entry } from './frames.ts';
import type { Template } from './template.ts';

/**
 * What the editor knows about the text of a part or a system. Copies and bases add nothing, because their lines belong to other texts.
 * Each step of a path is a use of the one declaration in its part. This also fills the `members` of the template.
 */
export function indexTemplate({ template, context, writer }: FlatSystem, bases: readonly Template[]): NameIndex {
  const { notes } = writer;
  const whole = template.declaration.span;
  const isOwn = (span: Span): boolean => contains(whole, span);
  const onText = ({ start, end }: Span): Span => spanNear(whole, { start, end });
  const replaced = new Set(template.node.$type === 'System' ? template.node.attributes?.items.map((item) => textKey(spanOf(item))) : []);
  const isWritten = ({ name, span, nameSpan }: Declaration): boolean =>
    isOwn(span) && span.copy === undefined && !replaced.has(textKey(span)) && context.textOf(nameSpan) === name;
  const written = context.declarations.filter(isWritten).map((declaration) => describeParameter(declaration, template));
  const lines = template.node.members.filter((line) => line.$type === 'Copy');
  const copies = lines.flatMap((line) => declareCopy(line, writer.root.names));
  const declarations = [...written, ...copies];
  for (const declaration of declarations) template.members.set(textKey(declaration.nameSpan), declaration);
  const byName = Map.groupBy(
    [template, ...bases].flatMap(({ members }) => [...members.values()]),
    ({ kind, name }) => `${kind} ${name}`,
  );
  const made = new Set(context.declarations);
  const findWritten = (declaration: Declaration): Declaration | undefined => {
    if (!made.has(declaration)) return declaration;
    return template.members.get(textKey(declaration.nameSpan)) ?? byName.get(`${declaration.kind} ${declaration.name}`)?.[0];
  };
  const isPlain = ({ span }: { readonly span: Span }): boolean => isOwn(span) && !notes.madeNames.has(textKey(span));
  const ofElaborator = context.uses.filter(isPlain).flatMap(({ span, declaration }): Use | [] => {
    const found = declaration.span.copy === undefined ? findWritten(declaration) : undefined;
    const isItself = found && textKey(found.nameSpan) === textKey(span);
    const isMade = found?.kind === 'zone' && context.textOf(span) !== found.name;
    return found && !isItself && !isMade ? { span: onText(span), declaration: found } : [];
  });
  const ofPaths = notes.uses.flatMap(({ span, target }): Use | [] => {
    const declaration = 'meaning' in target ? findDeclaration(target) : target;
    return declaration && isOwn(span) ? { span: onText(span), declaration } : [];
  });
  const hovers = context.hovers.filter(isPlain).map(({ span, type }) => ({ span: onText(span), type }));
  return {
    declarations,
    uses: uniqueBy([...ofPaths, ...ofElaborator], ({ span, declaration }) => `${textKey(span)} ${textKey(declaration.nameSpan)}`),
    hovers: uniqueBy(hovers, ({ span }) => textKey(span)),
  };
}

function findDeclaration({ node, template, property }: Entry): Declaration | undefined {
  if (property === 'protocol') return template.file.names.protocols.get((node as ast.Run).protocol)?.declaration;
  return template.members.get(textKey(spanOfProperty(node, property)));
}

/** A placeholder keeps its kind, so that completion offers it where it fits. */
function describeParameter(declaration: Declaration, { node }: Template): Declaration {
  const parameter = node.$type === 'Part' && node.parameters.find((each) => textKey(spanOf(each)) === textKey(declaration.span));
  return parameter ? { ...declaration, detail: textOf(parameter) } : declaration;
}

function declareCopy(line: ast.Copy, names: ReadonlyMap<string, Entry>): Declaration[] {
  return (['name', 'noun'] as const).flatMap((property): Declaration | [] => {
    const name = line[property];
    const entry = name === undefined ? undefined : names.get(name);
    if (name === undefined || entry?.node !== line || entry.property !== property) return [];
    const span = spanOf(line);
    const detail = property === 'name' ? textOf(line).replace(/\s+/g, ' ') : `part ${name} … = ${line.part}`;
    return {
      kind: 'copy',
      name,
      uri: span.uri,
      span,
      nameSpan: spanOfProperty(line, property),
      documentation: documentationOf(line),
      detail,
      ...((property === 'noun' || line.size !== undefined) && { isPlural: true }),
    };
  });
}
