import type { CardSection } from '../../analysis/views/datasheet/section.ts';
import type { ServiceOverview } from '../../analysis/views/datasheet/service-overview.ts';
import type { SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import type { Mark } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';
import type { DeploymentCard } from '../../pipeline/api.ts';

/** The result of `dsys analyze`, independent of the output format. */
export interface AnalysisReport {
  /** Version of dsys. */
  readonly version: string;
  /** The factor by which the work limits of searches are multiplied. */
  readonly effort: number;
  /** The worst mark of all promises. */
  readonly mark: Mark;
  /** In the order in which they are shown. */
  readonly files: readonly AnalyzedFile[];
  /** Whether a limit or the user stopped the analysis before it was complete. */
  readonly stopped: 'no' | 'limit' | 'cancelled';
}

export interface AnalyzedFile {
  readonly uri: string;
  /** The number of errors that `dsys check` reports for the file. */
  readonly errors: number;
  /** One for each system, in the order of the file. */
  readonly overviews: readonly SystemOverview[];
  readonly services: readonly ServiceOverview[];
  readonly cards: readonly DeploymentCard[];
  /** The statements about accepted and unchecked items. Results and assumptions appear in the cards instead. */
  readonly statements: readonly Statement[];
}

/** The statements that no overview shows. */
export function besideOverviews({ statements, overviews }: Pick<AnalyzedFile, 'statements' | 'overviews'>): Statement[] {
  return statements.filter(({ subject }) => !overviews.some(({ system }) => system === subject));
}

/** "Etcd: `Log` on `replica` under `ZoneLoss`". */
export function cardTitle({ system, name, faultModel }: DeploymentCard): string {
  return `${system}: ${name}${faultModel === null ? '' : ` under \`${faultModel}\``}`;
}

/** The headlines of all sections that have one. */
export function headlinesOf({ sections }: DeploymentCard): string[] {
  return sections.flatMap(({ headline }) => headline ?? []);
}

/** Detects sections that are identical under several fault models, so that each is shown only once per deployment. */
export class RepeatedSections {
  private readonly shown = new Map<string, string>();
  private readonly deployments = new Set<string>();

  /** Whether any section of the deployment was shown. */
  knows({ system, deployment }: DeploymentCard): boolean {
    return this.deployments.has(`${system}/${deployment}`);
  }

  /** The fault model under which an identical section was already shown, or null if it is new. */
  of(card: DeploymentCard, section: CardSection): string | null {
    const deployment = `${card.system}/${card.deployment}`;
    this.deployments.add(deployment);
    const key = `${deployment}/${JSON.stringify(section)}`;
    const before = this.shown.get(key);
    if (before === undefined) this.shown.set(key, card.faultModel ?? '');
    return before ?? null;
  }
}
