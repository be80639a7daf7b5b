import type { Hover } from 'vscode-languageserver';
import { serviceGraphOf } from '../../src/analysis/needs/service-graph.ts';
import { describeTopology } from '../../src/analysis/views/overview/topology.ts';
import { wordTopology } from '../../src/analysis/views/overview/topology-words.ts';
import type { Span } from '../../src/base/source.ts';
import { ifDecided } from '../../src/base/work.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import { typeToString } from '../../src/language/frontend/types/type.ts';
import { isQuestion, questions } from '../../src/language/model/builtins/questions.ts';
import type { QuestionEntry } from '../../src/language/model/builtins/word.ts';
import type { ProtocolCode } from '../../src/language/model/code.ts';
import type { Type } from '../../src/language/model/types.ts';
import { type DetailsParams, lensCommands, showDetailsCommand } from '../../src/output/editor-api/messages.ts';
import { describeQuorum } from '../../src/output/editor-api/quorum-words.ts';
import { cardsMarkdown } from '../../src/output/report/analysis-markdown.ts';
import { markdownFence, markdownText } from '../../src/output/report/markdown.ts';
import { wordAt } from '../completion/context.ts';
import { toRange, touches } from '../host/convert.ts';
import { limits } from '../host/limits.ts';
import { explorationAt } from '../runs/explorations.ts';
import type { Session } from '../runs/session.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';
import { tools } from '../tools.ts';
import { changeHover } from './changes.ts';
import { hoverHarms } from './harm-hover.ts';
import { keywordAt } from './keyword-hover.ts';
import { summaryAt } from './summaries.ts';

const detailsPatienceMs = 30_000;

/** Parentheses with the year of a paper. */
const citation = /\s+\((?=(?:[^()]|\([^()]*\))*?[\s(](?:19|20)\d\d\b)(?:[^()]|\([^()]*\))*\)/g;

/** What the word under the cursor is. Without the panel, it also has the reasons and results that the editor couldn't show otherwise. */
export function hover(session: Session, analysis: BackgroundAnalysis, uri: string, offset: number): Hover | null {
  const lines = session.linesOf(uri);
  if (!lines) return null;
  const name = session.nameAt(uri, offset);
  const typed = session.file(uri).hovers.find(({ span }) => within(span, uri, offset));
  const keyword = name || typed ? null : keywordAt(session.file(uri).text, offset);
  const network = name?.declaration.uri ? [] : topologyAt(session, uri, offset);
  const own = name
    ? describeName(session, uri, offset, name.declaration, typed?.type)
    : (keyword?.paragraphs ?? (typed ? [markdownFence(typeToString(typed.type))] : []));
  const parts = keepFitting([...network, ...own]);
  if (!session.hasPanel()) {
    parts.unshift(...hoverHarms(session, uri, offset));
    parts.push(...summaryAt(session, uri, offset), ...explorationAt(session, analysis, uri, offset));
  }
  if (parts.length === 0) return null;
  const span = name?.span ?? typed?.span ?? (keyword ? { uri, ...keyword.range } : undefined);
  return { contents: { kind: 'markdown', value: parts.join('\n\n') }, range: span && toRange(span, lines) };
}

/** Paragraphs of Markdown, the most important first. */
function describeName(session: Session, uri: string, offset: number, declaration: Declaration, type: Type | undefined): string[] {
  const { kind, name, documentation, nameSpan } = declaration;
  const [first = '', ...rest] = documentation.split(/\n\n(?! )/);
  const [lead = '', ...more] = first.startsWith('```')
    ? [first]
    : (declaration.uri ? first.replace(citation, '') : first).split(/(?<=[^.]{2}\.)\s+(?=[A-Z`])/);
  const link = (text: string, command: string, ...params: unknown[]): string[] =>
    session.hasPanel() ? [commandLink(text, command, params)] : [];
  const { systems } = session.report(uri);
  for (const { code, system } of systems) {
    const view = link('System view', lensCommands.showTopology, uri, code.name);
    const deployment = system?.deployments.find((each) => !each.goal && within(each.nameSpan, uri, offset));
    if (system && deployment) {
      const formulas = link('Details', showDetailsCommand, {
        uri,
        system: code.name,
        deployment: deployment.index,
      } satisfies DetailsParams);
      const needs = describeQuorum(
        ifDecided(() => serviceGraphOf(system)),
        system,
        deployment,
      );
      const links = [...view, ...formulas].join(' · ');
      return [...keepFitting([lead || markdownFence(`${kind} ${name}`), ...needs], measure(links) + 1), links];
    }
  }
  const head = markdownFence(headOf(declaration, type));
  const theory = theoryOf(declaration) ?? '';
  const examples = rest.filter((paragraph) => paragraph.startsWith('```'));
  const told = [lead, ...more].reduce((text, next, at, all) => {
    const longer = all.slice(0, at + 1).join(' ');
    return measure([head, longer, ...examples].join(' ')) <= limits.hover ? `${text} ${next}` : text;
  });
  const steps = kind === 'change' ? changeHover(session, uri, nameSpan.start) : [];
  return [measure(`${head} ${told}`) <= limits.hover || !told ? head : '', told, ...examples, ...steps, theory];
}

/** The first paragraph, and those of the others for which there is room. */
function keepFitting(paragraphs: readonly string[], reserved: number = 0): string[] {
  const kept: string[] = [];
  for (const paragraph of paragraphs.filter(Boolean)) {
    if (kept.length === 0 || measure([...kept, paragraph].join(' ')) + reserved <= limits.hover) kept.push(paragraph);
  }
  return kept;
}

/** The characters that a reader sees. */
function measure(markdown: string): number {
  return markdown
    .replace(/\]\([^)]*\)|```\w*|`|\*\*/g, '')
    .replace(/\s+/g, ' ')
    .trim().length;
}

function commandLink(text: string, command: string, params: readonly unknown[]): string {
  // Parentheses would end the link.
  const query = encodeURIComponent(JSON.stringify(params)).replaceAll('(', '%28').replaceAll(')', '%29');
  return `[${text}](command:${command}?${query})`;
}

/** The cards of one deployment under each fault model, its proofs, and the sources of its defaults, as a Markdown document. */
export async function details(session: Session, analysis: BackgroundAnalysis, { uri, system, deployment }: DetailsParams): Promise<string> {
  const cards = await analysis.waitForCards(uri, detailsPatienceMs);
  const own = cards.filter((card) => card.system === system && card.deployment === deployment);
  const checked = session.report(uri).systems.find(({ code }) => code.name === system);
  if (own.length === 0 || !checked) return "The details aren't ready. Try again, or run `dsys analyze --verbose`.";
  const protocol = checked.system?.protocols[checked.system.deployments[deployment]?.protocol ?? -1];
  const ofTools = tools.flatMap((tool) => tool.describeDeployment?.(session, checked, deployment) ?? []);
  return [...cardsMarkdown(own), ...ofTools, ...(protocol ? productFacts(protocol) : [])].join('\n\n');
}

/** The declaration as one line. A generic built-in also gets its concrete type at this use. */
function headOf({ name, detail, uri }: Declaration, type: Type | undefined): string {
  const given = uri === '' && type ? typeToString(type) : '';
  return detail.endsWith(given) ? detail || name : `${detail}  // ${given}`;
}

/** Which release a product matches, where its defaults come from, and what it leaves out. */
function productFacts({ name, product }: ProtocolCode): string[] {
  if (!product) return [];
  const { version, sources, omissions } = product;
  return [
    `Runs the protocol \`${name}\`${version === null ? '' : ` as ${version} does`}.`,
    ...(sources.length > 0 ? [`Defaults: ${sources.join('. ')}.`] : []),
    ...(omissions.length > 0 ? [`Leaves out: ${omissions.join('; ')}.`] : []),
  ];
}

/** The theory page for a built-in that requirements can query. */
function theoryOf({ name, documentation }: Declaration): string | undefined {
  if (!isQuestion(name)) return undefined;
  const { page, summary }: QuestionEntry = questions[name];
  // A user's declaration may have the same name as the built-in.
  return page !== undefined && documentation.startsWith(summary) ? `Theory: \`dsys explain ${page}\`` : undefined;
}

/** The description of the network, on a `link` line or on the `from "FILE"` of a map. */
function topologyAt(session: Session, uri: string, offset: number): string[] {
  const { text, systems } = session.report(uri);
  const word = wordAt(text, offset)?.word;
  return systems.flatMap(({ code, system }) => {
    const links = code.links.filter(({ edges }) => word === 'link' || (edges.kind === 'shape' && word === edges.shape));
    const maps = code.groups.flatMap((group) => (group.map && word === 'from' ? group : (group.map ?? [])));
    const isThere = [...links, ...maps].some(({ span }) => within(span, uri, offset));
    const topology = system && isThere ? describeTopology(system, null) : null;
    return topology ? `**${markdownText(wordTopology(topology).title)}**` : [];
  });
}

function within(span: Span, uri: string, offset: number): boolean {
  return span.uri === uri && touches(span, offset);
}
