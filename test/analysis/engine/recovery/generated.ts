/* Small systems with standbys, backups and failovers, and a brute force for them that shares no code with dsys. */
import * as fc from 'fast-check';

const regions: Record<string, string[]> = { eu: ['a', 'b'], us: ['c', 'd'] };
const zones = Object.values(regions).flat();
const zonesOf = (place: string) => regions[place] ?? [place];
const place = fc.constantFrom(...zones, 'eu', 'us');
const placed = (maxLength: number) => fc.array(fc.constantFrom(...zones), { minLength: 1, maxLength });
const seconds = (max: number) => fc.integer({ min: 1, max });
const backup = fc.option(fc.record({ place, every: seconds(30), restore: seconds(30) }), { freq: 4 });

export const designs = fc
  .record({
    nodes: fc.record({ web: placed(4), spare: placed(3), db: placed(2), replica: placed(2), vault: placed(2) }),
    servers: fc.integer({ min: 1, max: 2 }),
    switchTime: seconds(20),
    dbFailover: seconds(10),
    standby: fc.option(fc.record({ lag: seconds(10), failover: seconds(30) }), { freq: 4 }),
    dbBackup: backup,
    vaultBackup: backup,
    vaultIsFor: fc.constantFrom('restore', 'start'),
    provider: fc.option(place, { freq: 2 }),
    mttr: fc.option(seconds(40), { freq: 2 }),
    model: fc.constantFrom('zone', 'zones', 'region', 'crashes', 'zone and crash', 'corruption', 'region and corruption'),
    rto: fc.option(seconds(60)),
    rpo: fc.option(seconds(40)),
  })
  .filter(({ nodes, servers }) => nodes.web.length >= servers);

export type Design = typeof designs extends fc.Arbitrary<infer Value> ? Value : never;
type Group = keyof Design['nodes'];

function budgetsOf({ model, nodes, mttr }: Design) {
  const recovers = mttr === null ? '' : ' with (recovers: true)';
  const outage = (count: number, of: string[]) => ({ count, of, text: `outage ${count} of [${of}]${recovers}` });
  const all = Object.entries(nodes).flatMap(([group, places]) => places.map((_, at) => `${group}[${at}]`));
  const crash = (count: number) => ({ count, of: all, text: `crash ${count} of nodes${recovers}` });
  const corrupt = { count: 1, of: ['corrupt'], text: 'corrupt db' };
  return {
    zone: [outage(1, zones)],
    zones: [outage(2, zones)],
    region: [outage(1, ['eu', 'us'])],
    crashes: [crash(2)],
    'zone and crash': [outage(1, zones), crash(1)],
    corruption: [corrupt],
    'region and corruption': [outage(1, ['eu', 'us']), corrupt],
  }[model];
}

export function textOf(design: Design, more = '') {
  const { nodes, servers, standby, dbBackup, vaultBackup, vaultIsFor, provider, rto, rpo } = design;
  const rates = `mtbf: 100d, mttr: ${design.mttr ?? 1}s`;
  const backupLine = (of: string, it: Design['dbBackup']) =>
    it ? `backup ${of}_copy of ${of} in ${it.place} (every: ${it.every}s, restore: ${it.restore}s)` : '';
  const goals = [...(rto ? [`rto: ${rto}s`] : []), ...(rpo ? [`rpo: ${rpo}s`] : [])];
  return `system Shop {
    ${Object.entries(regions)
      .map(([name, inner]) => `zone ${name} (${rates}) { zone ${inner} (${rates}) }`)
      .join('\n')}
    ${Object.entries(nodes)
      .map(([name, places]) => `node ${name}[${places.length}] in [${places}] (capacity: 100/s, ${rates})`)
      .join('\n')}
    external Provider ${provider ? `in ${provider}` : ''}
    ${standby ? `standby replica of db (lag: ${standby.lag}s, failover: ${standby.failover}s)` : ''}
    ${backupLine('db', dbBackup)}
    ${backupLine('vault', vaultBackup)}
    ${dbBackup && vaultIsFor === 'restore' ? 'dependencies of db_copy { needs atleast(1, vault) }' : ''}
    faults Disaster { ${budgetsOf(design)
      .map(({ text }) => text)
      .join('\n')} }
    service Orders { needs failover(db, after: ${design.dbFailover}s) }
    service Checkout {
      needs failover(serving(${100 * servers}/s, web), serving(${100 * servers}/s, spare), after: ${design.switchTime}s), Orders, Provider
      ${vaultIsFor === 'start' ? 'starts_after atleast(1, vault)' : ''}
      survives Disaster with (${goals})
    }
    ${more}
  }`;
}

const subsets = (items: string[], most: number): string[][] =>
  most === 0 ? [[]] : [[], ...items.flatMap((item, at) => subsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];

/** Every set of failures that the fault model allows. */
export const failureSets = (design: Design) =>
  budgetsOf(design).reduce<string[][]>(
    (sets, { of, count }) => sets.flatMap((set) => subsets(of, count).map((more) => [...set, ...more])),
    [[]],
  );

/** No recovery takes longer than a repair and two restores. */
export const horizon = 110;

/** Plays one set of failures second by second, with operators who lose at most `mostLoss` seconds of writes. */
function play(design: Design, failed: string[], mostLoss: number, restoresVault: boolean) {
  const { nodes, standby, dbBackup, vaultBackup, vaultIsFor } = design;
  const isCorrupt = failed.includes('corrupt');
  const progress = { standby: 0, db: 0, vault: 0 };
  const lost: { db?: number; vault?: number } = {};
  let [time, dbTime, stops] = [Infinity, Infinity, false];
  for (let now = 0; now <= horizon; now++) {
    const down = now < (design.mttr ?? Infinity) ? failed.flatMap(zonesOf) : [];
    const works = (where: string | null) => where === null || zonesOf(where).some((zone) => !down.includes(zone));
    const left = (group: Group) => nodes[group].filter((zone, at) => works(zone) && !down.includes(`${group}[${at}]`)).length;
    const isDone = (task: keyof typeof progress, canRun: boolean, length: number) => canRun && progress[task]++ >= length;
    const settle = (store: 'db' | 'vault', losses: (number | false | null)[]) => {
      const allowed = losses.filter((loss): loss is number => typeof loss === 'number' && loss <= mostLoss);
      if (allowed.length > 0) lost[store] ??= Math.min(...allowed);
    };
    settle('vault', [
      left('vault') > 0 && 0,
      restoresVault && vaultBackup && isDone('vault', works(vaultBackup.place), vaultBackup.restore) && vaultBackup.every,
    ]);
    const isIntact = !isCorrupt && left('db') > 0;
    const hasKey = vaultIsFor !== 'restore' || 'vault' in lost;
    settle('db', [
      isIntact && (left('db') === nodes.db.length || now >= design.dbFailover) && 0,
      standby && isDone('standby', !isCorrupt && left('replica') > 0, standby.failover) && !isIntact && standby.lag,
      dbBackup && isDone('db', works(dbBackup.place) && hasKey, dbBackup.restore) && !isIntact && dbBackup.every,
    ]);
    if ('db' in lost) dbTime = Math.min(dbTime, now);
    const [first, second] = [left('web') >= design.servers, left('spare') >= design.servers];
    stops ||= !isIntact || !(first || second) || !works(design.provider);
    const canStart = !stops || vaultIsFor !== 'start' || 'vault' in lost;
    if ('db' in lost && (first || (second && now >= design.switchTime)) && works(design.provider) && canStart) time = Math.min(time, now);
  }
  // Plain nodes are only known to hold data if the file says so.
  const dbCounts = standby || dbBackup || design.model.includes('corruption');
  const vaultCounts = vaultBackup && (vaultIsFor === 'start' || dbBackup);
  const loss = Math.max(dbCounts ? (lost.db ?? Infinity) : 0, vaultCounts ? (lost.vault ?? Infinity) : 0);
  return {
    time,
    dbTime,
    loss,
    hasVault: 'vault' in lost,
    meets: (design.rto === null ? !stops : time <= design.rto) && loss <= (design.rpo ?? 0),
  };
}

/** The vault is only restored if its data is gone, or if something is back sooner that way. */
function recover(design: Design, failed: string[], mostLoss: number) {
  const [eager, patient] = [play(design, failed, mostLoss, true), play(design, failed, mostLoss, false)];
  return patient.hasVault && patient.time === eager.time && patient.dbTime === eager.dbTime ? patient : eager;
}

/** A recovery that meets both goals, or else the fastest. Servers that are late by themselves are no reason to give up writes. */
export function bruteForce(design: Design, failed: string[]) {
  const { rto, rpo, vaultIsFor } = design;
  const careful = recover(design, failed, rpo ?? 0);
  const isDataInTime = vaultIsFor !== 'start' && rto !== null && careful.dbTime <= rto && careful.loss <= (rpo ?? 0);
  return careful.meets || isDataInTime ? careful : recover(design, failed, Infinity);
}
