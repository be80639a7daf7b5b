import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { type AllowedPlacement, type Call, doubtsOf, type Instances, productFactsOf, type SourceFacts, type SpreadFlaw } from '../facts.ts';
import { sizeOf } from './drains.ts';
import type { Manifests } from './manifests.ts';
import type { Service } from './services.ts';
import { constraintsOf, hasExcludedZones, isBinding, isPerRevision, kindOfKey, Scheduler, termCounts } from './spread.ts';
import { textOf, wholeOf } from './values.ts';
import { addressOf, isStateful, type Workload } from './workloads.ts';

/** The facts of each workload. Any other object is only known to exist. */
export function kubernetesFacts(manifests: Manifests, calls: ReadonlyMap<string, readonly Call[]>): readonly SourceFacts[] {
  const homes = new Map<Workload, Service[]>();
  for (const service of manifests.services) for (const workload of service.workloads) getOrInsert(homes, workload, () => []).push(service);
  const workloads = manifests.workloads.map((workload): SourceFacts => {
    const services = homes.get(workload) ?? [];
    const address = addressOf(workload);
    return {
      address,
      at: workload.nameAt,
      instances: instancesOf(workload, services[0], manifests),
      doubts: services.flatMap(({ cluster }) =>
        // The minimum of an autoscaler is what counts here, whatever `replicas` says.
        doubtsOf({ ...cluster, doubts: (cluster.doubts ?? []).filter(({ topic }) => topic.name !== 'autoscaler-minimum') }),
      ),
      products: services.flatMap(({ cluster, isZoneAware }) => productFactsOf(cluster, isZoneAware)),
      calls: calls.get(address) ?? [],
    };
  });
  const known = new Set(workloads.map(({ address }) => address));
  const others = manifests.inventory.all.map(
    ({ namespace, kind, name, at }): SourceFacts => ({
      address: `${namespace === null ? '' : `${namespace}/`}${kind}/${name}`,
      at: at('metadata', 'name'),
      doubts: [`dsys can't tell which pods a ${kind} runs`],
    }),
  );
  return [...workloads, ...others.filter(({ address }) => !known.has(address))];
}

function instancesOf(workload: Workload, service: Service | undefined, manifests: Manifests): Instances {
  const { scaled, replicas, resource, countAt } = workload;
  const count = scaled && replicas > 0 ? scaled.fewest : replicas;
  const signs = service?.cluster.signers !== undefined;
  const isPlain = !isStateful(workload) && service?.cluster.isUnreplicated !== true && typeof service?.cluster.product !== 'string';
  const isEditable = isPlain && !workload.pods && typeof resource.get('spec', 'replicas') === 'number';
  return {
    count,
    countAt: scaled?.at ?? countAt,
    countedBy: scaled ? 'autoscaler' : isEditable ? 'replicas' : 'other',
    signs,
    placement: count === replicas ? placementOf(workload, service, manifests) : resizedPlacement(workload, count, manifests),
    resized(other) {
      return { ...this, count: other, placement: resizedPlacement(workload, other, manifests) };
    },
  };
}

/** How many pods a spread constraint allows in one zone depends on their number. Few workloads are ever asked. */
function resizedPlacement(workload: Workload, replicas: number, manifests: Manifests): AllowedPlacement {
  const placement = placementOf(workload, undefined, manifests);
  const resized = { ...workload, replicas };
  const scheduler = once(
    () =>
      new Scheduler(
        manifests.workloads.map((each) => (each === workload ? resized : each)),
        manifests.inventory,
      ),
  );
  return Object.assign(placement, { mostInZone: (zones: number) => mostInZone(resized, zones, scheduler()) });
}

function mostInZone(workload: Workload, places: number, scheduler: Scheduler): number {
  const slots = new Map([[workload, Array.from({ length: workload.replicas }, (_, index) => index)]]);
  return Math.max(...scheduler.colocated({ workloads: [workload], slots }, 'zone', { kind: 'zone', places }).map(sizeOf));
}

function placementOf(workload: Workload, service: Service | undefined, { scheduler, workloads }: Manifests): AllowedPlacement {
  const zones = scheduler.boundTo(workload, 'zone');
  const regions = [...(scheduler.boundTo(workload, 'region') ?? [])];
  const members = (service?.slots.get(workload) ?? []).flatMap((index) => service?.cluster.members[index] ?? []);
  const [spec] = workload.specs;
  const fields = zones ? ['nodeSelector', 'affinity'] : ['topologySpreadConstraints', 'affinity'];
  const field = fields.find((name) => spec?.get(name) !== undefined);
  const hard = constraintsOf(workload).filter(isBinding);
  const isKnown = members.some(({ machine, rack }) => machine !== undefined || rack !== undefined);
  const isUnclear = regions.length > 1 || hasExcludedZones(workload);
  return {
    at: field && spec ? spec.at(field) : workload.nameAt,
    members: isKnown ? members : undefined,
    region: regions[0],
    zones: zones && [...zones],
    mostInZone: (places) => mostInZone(workload, places, scheduler),
    // Only the sources of a model are asked, so the search through all workloads stays rare.
    get isEven() {
      return (
        scheduler.isSpreadOver(workload, 'zone') &&
        hard.every((rule) => (wholeOf(rule.get('maxSkew')) ?? 1) === 1) &&
        hard.every((rule) => workloads.every((other) => termCounts(rule.get(), workload, other) === (other === workload)))
      );
    },
    get flaw() {
      return spreadFlawOf(workload);
    },
    canWait: true,
    doubt: isUnclear ? "dsys can't tell which zones its node affinity leaves" : undefined,
  };
}

function spreadFlawOf(workload: Workload): SpreadFlaw | undefined {
  const rules = constraintsOf(workload).filter(({ get }) => kindOfKey(textOf(get('topologyKey'))) === 'zone');
  const rule = rules.find(isBinding) ?? rules[0];
  if (!rule) return undefined;
  const flaws: readonly (readonly [SpreadFlaw['field'], boolean])[] = [
    ['matchLabelKeys', isPerRevision(rule.get(), workload)],
    ['labelSelector', !termCounts(rule.get(), workload, workload)],
    ['whenUnsatisfiable', !isBinding(rule)],
    ['maxSkew', (wholeOf(rule.get('maxSkew')) ?? 1) > 1],
  ];
  const [field] = flaws.find(([, isFlawed]) => isFlawed) ?? [];
  return field && { field, at: rule.at(field) };
}
