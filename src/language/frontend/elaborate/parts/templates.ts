import type { AstNode } from 'langium';
import { contains } from '../../../../base/source.ts';
import { listed } from '../../../../base/units.ts';
import type { Finding } from '../../../../findings/finding.ts';
import { fingerprintOf } from '../../../model/fingerprint.ts';
import type { Constants } from '../../../model/parts.ts';
import { textKey } from '../../../model/span-key.ts';
import type { SystemCode } from '../../../model/system-code.ts';
import type { Exported } from '../../check-file.ts';
import type * as ast from '../../generated/ast.ts';
import { didYouMean, nearest } from '../../suggestions.ts';
import { spanOfProperty, textOf } from '../../syntax.ts';
import type { Declaration, Elaboration } from '../context.ts';
import { childrenOf } from '../walk.ts';
import { elaborateWholeSystem } from '../whole-system.ts';
import { FlatSystem } from './flat-system.ts';
import { indexTemplate } from './name-index.ts';
import { reportRefusedLines } from './refused-lines.ts';
import type { SourceFile, Template } from './template.ts';

/** Elaborates the parts and systems of a file, each once and after those that it is made of. */
export class Templates {
  private readonly codes = new Map<Template, readonly SystemCode[]>();
  /** The unfinished ones, for cycle detection. */
  private readonly open: Template[] = [];

  constructor(
    private readonly file: SourceFile,
    private readonly nodes: readonly ast.Declaration[],
    private readonly syntaxErrors: readonly Finding[],
    private readonly settings: Constants,
    private readonly context: Elaboration,
    private readonly applied: Set<Declaration>,
  ) {}

  /** Returns what the file exports. */
  declare(imported: ReadonlyMap<string, Exported>): Map<string, Exported> {
    const { file, context } = this;
    const exports = new Map<string, Exported>();
    const create = <Node extends ast.Part | ast.System>(node: Node, declaration: Declaration): Template<Node> => ({
      node,
      declaration,
      file,
      members: new Map(),
      isCyclic: false,
      hasErrors: false,
    });
    for (const node of this.nodes) {
      if (node.$type === 'Part') {
        const parameters = node.parameters.map((parameter) => textOf(parameter).replace(/\s+/g, ' ')).join(', ');
        const declaration = context.declare('part', node, `part ${node.name}${parameters && `(${parameters})`}`);
        exports.set(node.name, { kind: 'part', declaration, value: create(node, declaration) });
      } else if (node.$type === 'System') {
        const declaration = context.declare('system', node, `system ${node.name}${node.base ? ` = ${node.base}` : ''}`);
        exports.set(node.name, { kind: 'system', declaration, value: create(node, declaration) });
      }
    }
    for (const [name, exported] of [...imported, ...exports]) {
      if (exported.kind === 'part') file.parts.set(name, exported.value);
      if (exported.kind === 'system') file.systems.set(name, exported.value);
    }
    return exports;
  }

  /** Checks a part with placeholders for its arguments, even if nothing uses it. */
  checkPart(name: string): void {
    this.elaborate(this.file.parts.get(name) as Template);
  }

  /** One code for each alternative. */
  elaborateSystem(name: string): readonly SystemCode[] {
    return this.elaborate(this.file.systems.get(name) as Template);
  }

  private elaborate(template: Template): readonly SystemCode[] {
    const known = this.codes.get(template);
    if (known || template.file !== this.file) return known ?? [];
    this.codes.set(template, []);
    this.open.push(template);
    try {
      this.elaborateSources(template);
    } finally {
      this.open.pop();
    }
    const bases = this.listBases(template, true);
    const codes = bases ? this.elaborateLines(template, bases) : [];
    const isOwnError = ({ severity, span }: Finding): boolean => severity === 'error' && contains(template.declaration.span, span);
    template.hasErrors ||= !bases || template.isCyclic || [...this.syntaxErrors, ...this.context.findings].some(isOwnError);
    this.codes.set(template, codes);
    return codes;
  }

  /** Elaborates the base and the parts that a template names, and reports cycles. */
  private elaborateSources(template: Template): void {
    const { node } = template;
    const { parts, systems } = this.file;
    const sources: (readonly [Template | undefined, AstNode, string])[] = node.members.flatMap((line) =>
      line.$type === 'Copy' ? [[parts.get(line.part), line, 'part'] as const] : [],
    );
    if (node.$type === 'System' && node.base !== undefined) sources.push([systems.get(node.base), node, 'base']);
    for (const [source, line, property] of sources) {
      const cycle = source && this.open.includes(source) ? this.open.slice(this.open.indexOf(source)) : [];
      if (source && cycle.length === 0) this.elaborate(source);
      if (cycle.length === 0) continue;
      for (const each of cycle) each.isCyclic = true;
      const others = cycle.slice(0, -1).map((each) => each.node.name);
      const through = others.length > 0 ? `, through ${listed(others)}` : '';
      const span = spanOfProperty(line, property);
      if (property === 'part')
        this.context.error('DS1295', span, `part \`${node.name}\` contains itself${through}`, { help: 'Give each level its own part.' });
      else
        this.context.error('DS1298', span, `\`${node.name}\` is a variant of itself${through}`, {
          help: 'Write out the lines of one system.',
        });
    }
  }

  /** The nearest first. Null after an error. */
  private listBases(template: Template, isNew: boolean): Template[] | null {
    const { node, file } = template;
    if (node.$type === 'Part' || node.base === undefined) return [];
    const base = file.systems.get(node.base);
    const span = spanOfProperty(node, 'base');
    if (base && isNew) this.context.use(span, base.declaration);
    if (!base && isNew && !file.names.failed.has(node.base)) {
      const names = [...file.systems.keys()].filter((name) => name !== node.name);
      const advice = didYouMean(nearest(node.base, names), span, 'Declare it in this file, or import it.');
      this.context.error('DS1298', span, `system \`${node.base}\` isn't declared or imported here`, advice);
    }
    const others = base && !template.isCyclic ? this.listBases(base, false) : null;
    return base && others ? [base, ...others] : null;
  }

  private elaborateLines(template: Template, bases: readonly Template[]): readonly SystemCode[] {
    const { context } = this;
    const { node } = template;
    if (node.$type === 'System' && bases.length === 0 && !hasPaths(node)) {
      const { declarations: first } = context.mark;
      const codes = elaborateWholeSystem(node, this.file, context, this.applied);
      for (const declaration of context.declarations.slice(first)) template.members.set(textKey(declaration.nameSpan), declaration);
      return codes;
    }
    const hasRefusedLines = node.$type === 'Part' && reportRefusedLines(node, context);
    const flat = new FlatSystem(template, bases, this.settings, this.applied);
    template.hasErrors = flat.writer.copies.some((copy) => copy.template.hasErrors) || bases.some((base) => base.hasErrors);
    context.addToIndex(indexTemplate(flat, bases));
    for (const finding of flat.findings) {
      const isMissing = flat.missing.has(finding);
      if (isMissing && hasRefusedLines) continue;
      const own = node.$type === 'Part' && isMissing ? this.explainOuterName(finding, node) : finding;
      if (isMissing) context.missing.add(own);
      context.report(own);
    }
    return node.$type === 'Part' ? [] : this.withShapes(flat, bases);
  }

  /** A part can't see the names of the systems that use it. */
  private explainOuterName(finding: Finding, part: ast.Part): Finding {
    const name = this.context.textOf(finding.span);
    const declares = (node: AstNode): boolean =>
      ('name' in node && node.name === name) ||
      (node.$type === 'Zone' && childrenOf(node).some((inner) => inner.$type === 'Zone' && declares(inner)));
    const system = this.nodes.find((node) => node.$type === 'System' && node.members.some(declares));
    if (!system || part.members.some(declares)) return finding;
    return {
      code: 'DS1297',
      severity: 'error',
      span: finding.span,
      message: `\`${name}\` belongs to system \`${system.name}\`, so part \`${part.name}\` can't see it`,
      why: 'A part sees only its parameters, its own names and those of its file.',
      help: `Add a parameter to \`${part.name}\`, and pass \`${name}\` as an argument.`,
    };
  }

  /** Prepares the code for each value of a `vary` line that changes the copies. */
  private withShapes(flat: FlatSystem, bases: readonly Template[]): readonly SystemCode[] {
    const { template, codes, writer } = flat;
    const shape = codes[0]?.shape;
    if (!shape || flat.hasErrors) return codes;
    const variations = new Map(writer.listVariations(shape).map((values) => [fingerprintOf(values), values]));
    const varied = [...variations.values()].map((values) => {
      const other = new FlatSystem(template, bases, { ...this.settings, ...values }, new Set());
      const notes = [`This happens for a value of \`vary ${Object.keys(values).join()}\`.`];
      for (const finding of other.findings) if (finding.severity === 'error') this.context.report({ ...finding, notes });
      return other.codes;
    });
    return varied.length === 0 ? codes : codes.map((code, at) => ({ ...code, shapes: varied.flatMap((each) => each[at] ?? []) }));
  }
}

/** Whether a system has `part` lines, or a path that only those could explain. */
function hasPaths(node: AstNode): boolean {
  if (node.$type === 'Copy' || node.$type === 'PathStep') return true;
  return linesWithPaths.has(node.$type) && childrenOf(node).some(hasPaths);
}

/** Expressions have no `PathStep`, so they needn't be searched. */
const linesWithPaths: ReadonlySet<string> = new Set([
  ...['System', 'FaultModel', 'Budget', 'Goal', 'Service', 'Survives', 'FaultModelUse', 'Standby', 'Backup', 'Rebuild', 'Assume'],
  ...['Dependencies', 'Workload', 'WorkloadCall', 'Scenario', 'Exploration', 'TimedAction', 'ScenarioCall', 'Vary', 'Change', 'Accept'],
]);
