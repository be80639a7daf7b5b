import type { Headline, Premise, SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import { jsonText } from '../../base/printable.ts';
import type { AnalysisReport } from './analysis.ts';
import { fixJson, locationOf, statementJson } from './json.ts';
import { SourceLocator, type Sources } from './sources.ts';

/** Renders an analysis as JSON, as documented in docs/reference/formats.md. Within one `version`, fields may be added but never changed. */
export function renderAnalysisJson(report: AnalysisReport, sources: Sources): string {
  const places = new SourceLocator(sources);
  const document = {
    format: 'dsys-analysis',
    version: 1,
    tool: { name: 'dsys', version: report.version },
    effort: report.effort,
    mark: report.mark,
    stopped: report.stopped,
    files: report.files.map(({ uri, errors, overviews, services, cards, statements }) => ({
      path: sources.pathOf(uri),
      errors,
      statements: statements.map((statement) => statementJson(statement, places)),
      overviews: overviews.map((overview) => overviewJson(overview, places)),
      services,
      cards: cards.map(({ system, deployment, protocol, name, members, faultModel, sections }) => ({
        system,
        deployment,
        protocol,
        name,
        members,
        faultModel,
        sections: sections.map(({ id, title, headline, rows, assumptions, sources }) => ({
          id,
          title,
          headline: headline ?? null,
          rows: rows.map(({ label, value, notes, data }) => ({ label, value, notes: notes ?? [], data })),
          assumptions,
          sources,
        })),
      })),
    })),
  };
  return `${jsonText(document, 2)}\n`;
}

/** Spans become locations, and indices that mean nothing outside of dsys are left out. */
function overviewJson(overview: SystemOverview, places: SourceLocator): object {
  const { system, span, headline, others, columns, rows, downtime, accepted, assumed, notChecked } = overview;
  const headlineJson = ({ span, fix, harm, explanation, otherFixes, affected, quorums, isGoal, run, ...rest }: Headline): object => ({
    ...rest,
    fix: fix && fixJson(fix, places),
    ...locationOf(span, places),
  });
  const premiseJson = ({ text, span, product }: Premise): object => ({ text, product: product ?? null, ...locationOf(span, places) });
  return {
    system,
    ...locationOf(span, places),
    headline: headlineJson(headline),
    others: others.map(headlineJson),
    columns,
    rows: rows.map(({ id, kind, name, protocol, depth, isOptional, cells }) => ({ id, kind, name, protocol, depth, isOptional, cells })),
    downtime,
    load: overview.load,
    coalitions: overview.coalitions,
    topology: overview.topology,
    accepted: accepted.map(premiseJson),
    assumed: assumed.map(premiseJson),
    notChecked: notChecked.map(premiseJson),
  };
}
