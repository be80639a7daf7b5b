import { host } from '#host';
import type { SystemViewResult, TopologyParams, TopologyResult } from '../../src/output/editor-api/messages.ts';
import { rangeIn, type SystemView, systemViewOf, worstFirst } from '../../src/output/editor-api/system-view.ts';
import { topologyView } from '../../src/output/editor-api/topology-view.ts';
import { thorough } from '../../src/pipeline/api.ts';
import { mappedOverview } from '../../src/pipeline/mapped-overview.ts';
import { AnalysisClient } from '../../src/pipeline/workers/analysis-client.ts';
import { refuse } from '../host/refuse.ts';
import type { Session } from '../runs/session.ts';
import type { BackgroundAnalysis } from '../state/background-analysis.ts';
import type { Manifests } from '../state/manifests.ts';
import { sectionRows } from './card-markdown.ts';
import { describeSource } from './source-view.ts';

/** How long the topology view waits for the resilience card. */
const patienceMs = 1_000;

/** Nodes, zones and links of a system, without a run. */
export function topology(session: Session, { uri, system: name }: TopologyParams): TopologyResult {
  const checked = session.report(uri).systems.find(({ code }) => name === undefined || code.name === name);
  if (!checked) throw refuse(name ? `this file has no system ${name}` : 'this file has no system');
  if (!checked.system) throw refuse(`fix the errors in ${checked.code.name} first`);
  return topologyView(checked.system);
}

/** The topology with the faults that the system survives, if the card is ready in time. */
export async function topologyWithCard(session: Session, analysis: BackgroundAnalysis, params: TopologyParams): Promise<TopologyResult> {
  const view = topology(session, params);
  const { cards } = await analysis.waitForCards(params.uri, patienceMs);
  const card = cards.find(({ system, deployment }) => system === view.system && deployment !== null);
  const section = card?.sections.find(({ id }) => id === 'survives');
  const survives = section ? sectionRows(section).map(({ label, value }) => ({ label, value })) : [];
  return survives.length > 0 ? { ...view, survives } : view;
}

/** Computes the system view in a worker, so that typing never waits for it. */
export class SystemViews {
  private readonly analyst = new AnalysisClient(host.analysis, true);

  constructor(
    private readonly session: Session,
    private readonly manifests: Manifests,
  ) {}

  async of(uri: string): Promise<SystemViewResult> {
    if (this.manifests.has(uri)) {
      const view = await this.manifests.view(uri);
      if (view === null) throw refuse('this file has no valid Kubernetes workload that dsys can audit');
      return { systems: [view] };
    }
    const { session } = this;
    const report = session.report(uri);
    const { text } = report;
    const asked = session.workspace.text(uri);
    if (report.systems.length === 0) throw refuse('this file has no system');
    const lines = session.linesOf(uri);
    const systems: SystemView[] = [];
    for (const checked of report.systems) {
      const { code, system } = checked;
      const answer =
        system && (await this.analyst.ask({ kind: 'view', code, text, effort: thorough, severities: session.severitiesOf(uri) }));
      if (session.workspace.text(uri) !== asked) return null;
      if (answer?.kind === 'stopped') throw refuse(`${code.name} needs too much memory; run \`dsys analyze\``);
      const view = answer?.view ?? mappedOverview(report, checked);
      systems.push({
        ...systemViewOf(view, system && topologyView(system), (span) =>
          rangeIn(span.uri === uri ? lines : session.linesOf(span.uri), span),
        ),
        ...(system && lines && { source: describeSource(code, system, view.overview, lines) }),
      });
    }
    return { systems: worstFirst(systems) };
  }

  dispose(): void {
    this.analyst.close();
  }
}
