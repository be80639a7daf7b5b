import { isSpan, type Span } from '../base/source.ts';
import type { Expression, ScalingDeclaration, ShardingCode } from '../language/model/code.ts';
import { type Goal, listLoadGoals } from '../language/model/service-goal.ts';
import { spanKey } from '../language/model/span-key.ts';
import type { ScenarioCode, ServiceCode, SystemCode } from '../language/model/system-code.ts';
import { withoutUnsetSettings } from './unset-settings.ts';

/** Fields that cannot affect a run: locations, documentation, source text, and declarations that only the static checks read. */
const ignoredKeys: ReadonlySet<string> = new Set([
  'uri',
  'documentation',
  'afterRestart',
  'text',
  'requirements',
  'networkGoals',
  'risks',
  'pauses',
  'serves',
  'carriers',
  'isVerified',
  'because',
  'hints',
  'solves',
  'shows',
  'spreads',
  'acceptances',
  'acceptedGaps',
  'expectedFindings',
  'attributesFrom',
  'changes',
  'allowedSteps',
  'settingRanges',
  'inlinedAs',
  'hasPercentSign',
  'unread',
  'nameLines',
  'emptyArguments',
  'layerSlot',
  'skipsGoals',
  'storedFaultModels',
  'expectedInComments',
  'slot',
  'bases',
  'isImplicit',
  'sideTexts',
]);

/** Whether a `shards` line can make runs differ from those with the constant `spread(role, copies).to_set()`. */
function affectsRuns({ name, attributes }: ShardingCode): boolean {
  return name === null || attributes.some((attribute) => !['copies', 'count', 'unit'].includes(attribute.name));
}

/** The part of a `scales` line that stored hashes include. None of it affects runs. */
function coefficientsOf({ serial, crosstalk, span }: ScalingDeclaration): Partial<ScalingDeclaration> | null {
  return serial === null && crosstalk === null ? null : { serial, crosstalk, span };
}

/** A service as stored hashes have it: two goals have fields of their own, and those for load follow in a list. */
function toStoredService(service: ServiceCode): object {
  const find = (name: Goal['measure']): Omit<Goal<Expression>, 'measure'> | null => {
    const goal = service.goals.find(({ measure }) => measure === name);
    return goal ? { limit: goal.limit, span: goal.span } : null;
  };
  const loadGoals = listLoadGoals(service);
  const stored = { goals: { availability: find('availability'), downtime: find('downtime') }, ...(loadGoals.length > 0 && { loadGoals }) };
  return Object.fromEntries(Object.entries(service).flatMap((field) => (field[0] === 'goals' ? Object.entries(stored) : [field])));
}

/** Stored hashes predate grids. */
function toStoredScenario(scenario: ScenarioCode): object {
  return scenario.vary.length > 1 ? scenario : { ...scenario, vary: scenario.vary[0] ?? null };
}

/** Lists that stored campaigns may predate. They count only if they aren't empty. */
const laterLists: ReadonlySet<string> = new Set(['domains', 'zoneLatencies', 'services', 'dependencies']);

/**
 * A canonical form of the part of a system's code that determines its runs. Sources that differ only in comments or
 * layout have the same `meaning` and number their spans identically, so stored runs refer to spans by these numbers.
 */
export class RunningCode {
  readonly meaning: string;
  /** Where the code inlines which constants. It matters only under `--set` and `vary`, and stored hashes don't include it. */
  readonly inlinings: string[] = [];
  private readonly places: Span[] = [];
  private numbers: Map<string, number> | null = null;

  /**
   * @param hasSentences whether the `else` sentences of requirements count, and the `source` and `omits` lines of products. They affect
   * no run, but stored hashes include them.
   */
  constructor(code: SystemCode, hasSentences: boolean = true) {
    let countsLostWrites = false;
    let measuresService = false;
    const canonical = (key: string, value: unknown): unknown => {
      if (key === 'inlines') this.inlinings.push(`${this.places.length} ${(value as string[]).map((each) => each.split('#').pop())}`);
      if (ignoredKeys.has(key) || key === 'stores' || key === 'inlines') return undefined;
      if (key === 'product' && !hasSentences && value && typeof value === 'object') return { ...value, sources: [], omissions: [] };
      // Stored campaigns predate `across`.
      if (key === 'preposition') return (value as { word: string } | undefined)?.word === 'across' || undefined;
      countsLostWrites ||= key === 'kind' && value === 'lost_writes';
      measuresService ||= key === 'metric' && typeof value === 'object' && value !== null && 'service' in value;
      if (key === 'sharding' && value && !affectsRuns(value as ShardingCode)) return undefined;
      if (key === 'scaling' && value) return coefficientsOf(value as ScalingDeclaration);
      if (laterLists.has(key) && Array.isArray(value) && value.length === 0) return undefined;
      if (!isSpan(value)) return value;
      this.places.push(value);
      return undefined;
    };
    const faultModels = code.storedFaultModels ?? code.faultModels;
    const running = JSON.stringify(
      {
        ...withoutUnsetSettings(code),
        copies: undefined,
        faultModels,
        scenarios: code.scenarios.map(toStoredScenario),
        services: code.services.map(toStoredService),
      },
      canonical,
    );
    // Only `lost_writes` and the downtime of a service read the `stores` lines, and only the latter reads requirements.
    const stores = countsLostWrites || measuresService ? code.protocols.map((protocol) => protocol.stores) : null;
    const requirements = measuresService
      ? code.protocols.map((protocol) => protocol.requirements.map((each) => (hasSentences ? each : { ...each, sentences: [] })))
      : null;
    this.meaning = running + [stores, requirements].map((part) => (part ? JSON.stringify(part, canonical) : '')).join('');
  }

  /** The number of a span. An unknown span gets 0, which stands for the whole system. */
  numberOf(span: Span): number {
    this.numbers ??= new Map(this.places.map((place, number) => [spanKey(place), number]));
    return this.numbers.get(spanKey(span)) ?? 0;
  }

  placeOf(number: number): Span {
    return this.places[number] ?? (this.places[0] as Span);
  }
}
