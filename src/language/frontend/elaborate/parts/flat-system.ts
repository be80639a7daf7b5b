import { contains, type Span, writtenSpan } from '../../../../base/source.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import type { Finding } from '../../../../findings/finding.ts';
import type { Constants } from '../../../model/parts.ts';
import { textKey } from '../../../model/span-key.ts';
import type { SystemCode } from '../../../model/system-code.ts';
import type * as ast from '../../generated/ast.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../../syntax.ts';
import { withoutFixes } from '../../try-fixes.ts';
import { type Declaration, Elaboration } from '../context.ts';
import { elaborateExpression } from '../expressions.ts';
import type { SystemContext } from '../system-context.ts';
import { zoneNames } from '../system-nodes.ts';
import { elaborateWholeSystem, type Surroundings } from '../whole-system.ts';
import type { Frame } from './frames.ts';
import { suggestPath } from './guess-path.ts';
import type { SourceFile, Template } from './template.ts';
import { WriteOut } from './write-out.ts';

/** A part or a system that has been written out and elaborated, apart from the file's own findings and index. */
export class FlatSystem {
  readonly writer: WriteOut;
  readonly context: Elaboration;
  /** One for each alternative. */
  readonly codes: readonly SystemCode[];
  /** Each is in the text of the template, and appears once. */
  readonly findings: readonly Finding[];

  constructor(
    readonly template: Template,
    private readonly bases: readonly Template[],
    settings: Constants,
    applied: Set<Declaration>,
  ) {
    const writer = new WriteOut(template, bases, settings);
    const shape = Object.fromEntries(writer.borrowed.values.read);
    const { file } = template;
    const files = new Set([...bases, ...writer.copies.map((copy) => copy.template)].map((each) => each.file));
    this.writer = writer;
    this.context = new Elaboration(file.uri, file.text, new Map([...files].map(({ uri, text }) => [uri, text])));
    const surroundings = this.listSurroundings();
    for (const { environment } of [...surroundings.names.protocols.values(), ...surroundings.names.specifications.values()])
      this.context.types.adopt(environment.types);
    const copies = writer.describeCopies();
    const origins = {
      ...(copies.length > 0 && { copies }),
      ...(bases.length > 0 && { bases: bases.map(({ declaration: { name, span } }) => ({ name, span })) }),
      ...(Object.keys(shape).length > 0 && { shape }),
    };
    const codes = elaborateWholeSystem(writer.system, surroundings, this.context, applied, (system) => this.runChecks(system));
    this.codes = codes.map((code) => ({ ...code, ...origins }));
    this.findings = this.collectFindings().map((finding) => this.addPath(finding));
  }

  /** The findings that report an unknown name. */
  get missing(): ReadonlySet<Finding> {
    return this.context.missing;
  }

  get hasErrors(): boolean {
    return this.writer.notes.failedLines.length > 0 || this.findings.some(({ severity }) => severity === 'error');
  }

  private listSurroundings(): Surroundings {
    const { file, node } = this.template;
    const { borrowed, notes, root } = this.writer;
    const files = [...this.bases.toReversed().map((base) => base.file), file];
    const merge = <Value>(of: (each: SourceFile) => ReadonlyMap<string, Value>): Map<string, Value> => {
      const all = new Map<string, Value>();
      for (const [name, value] of files.flatMap((each) => [...of(each)])) {
        const help = 'Rename the one in this file.';
        if ((all.get(name) ?? value) !== value)
          notes.error('DS1298', spanOfProperty(node, 'base'), `\`${name}\` means something else in the file of this base`, { help });
        all.set(name, value);
      }
      return all;
    };
    const names = {
      ...file.names,
      protocols: borrowed.protocols,
      adversaries: merge((each) => each.names.adversaries),
      specifications: merge((each) => each.names.specifications),
      tables: merge((each) => each.names.tables),
      incomplete: file.names.incomplete || notes.errors.length > 0 || [...root.copies.values()].includes(null),
    };
    return { names, constants: borrowed.constants, lemmas: [...new Set(files.flatMap(({ lemmas }) => lemmas))] };
  }

  private runChecks(system: SystemContext): void {
    for (const { value, type } of this.writer.notes.checks) {
      if (type === 'zone') zoneNames([value as ast.NameUse], system);
      else elaborateExpression(value, type, system.scope, system.context);
    }
  }

  /**
   * Parts and bases have been checked on their own, so an error in their lines only counts if nothing else explains it. It then stems
   * from an argument or a constant, and moves to the line that gives it.
   */
  private collectFindings(): Finding[] {
    const { notes, copies } = this.writer;
    const { span: own } = this.template.declaration;
    const isFailed = ({ span }: Finding): boolean => notes.failedLines.some((line) => contains(writtenSpan(line), span));
    const all = uniqueBy(
      [...notes.errors, ...this.context.findings.filter((each) => !isFailed(each))],
      ({ code, span }) => `${code} ${textKey(span)}`,
    );
    const inside = all.filter(({ span }) => contains(own, span));
    const others = [...new Set([...this.bases, ...copies.map((copy) => copy.template)])];
    if (inside.some(isError) || others.some(({ hasErrors }) => hasErrors) || this.template.file.names.failed.size > 0) return inside;
    const outside = all.filter((each) => isError(each) && !contains(own, each.span));
    const errors = outside.length > 0 ? outside : notes.fallbacks;
    return uniqueBy([...inside, ...errors.map((each) => this.move(each))], ({ code, span }) => `${code} ${textKey(span)}`);
  }

  private addPath(finding: Finding): Finding {
    const { context, writer } = this;
    if (!context.missing.has(finding)) return finding;
    const advised = suggestPath(finding, context.textOf(finding.span), writer.root, writer.copies);
    context.missing.add(advised);
    return advised;
  }

  private move(finding: Finding): Finding {
    const { node, declaration } = this.template;
    if (contains(declaration.span, finding.span)) return finding;
    const copy = this.findCopy(finding.span);
    let line = copy?.origin;
    while (line?.outer.origin) line = line.outer.origin;
    const isOwnLine = line?.outer.isOwn;
    const span = isOwnLine ? nameSpanOf(line?.line as ast.Copy) : nameSpanOf(node);
    const where = copy ? `in this line of \`${copy.template.node.name}\`` : 'in this line';
    const { code, severity, message, why, help } = withoutFixes(finding);
    const labels = [{ span: writtenSpan(finding.span), message: where }];
    return { code, severity, span, message, labels, ...(why && { why }), ...(help && { help }) };
  }

  private findCopy(span: Span): Frame | undefined {
    const { copies } = this.writer;
    return copies.find(({ name }) => name === span.copy) ?? copies.find(({ template }) => contains(spanOf(template.node), span));
  }
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}
