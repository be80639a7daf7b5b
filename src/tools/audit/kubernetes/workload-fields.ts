import lists from '../../../../library/audit-settings.json' with { type: 'json' };
import { commandOf } from './configuration.ts';
import { below, type Field } from './documents.ts';
import { isEmpty } from './schema.ts';
import { customKeysOf } from './spread.ts';
import { ownContainers } from './unread.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';
import { containersOf, type Unread, type Workload } from './workloads.ts';

/*
 * Finds the fields of Kubernetes' own objects that can change a verdict, and that no check reads. `knownFields` in
 * `library/audit-settings.json` has patterns for the `name=value` of those that are read or harmless, so a new field is named too.
 */

const known = new RegExp(`^(?:${lists.knownFields.join(' ').replaceAll(' ', '|')})(?:=|$)`);

const removal =
  /decommission|remove.?(node|peer|member|server)|(member|peer|node|rs)\W+(remove|delete)|del-node|forget|assassinate|\b(force_)?reset\b|flushall|mkfs|-delete\b|\brm +(?![^;&|\n]*(\/tmp\/|\.(pid|lock|sock)\b))/i;

const spot = /spot\b|preemptible/i;

function named(name: string, danger?: string | false): Unread {
  const short = name.slice(0, 100);
  if (!danger) return { name: short, text: `\`${short}\``, isDecisive: false };
  return { name: short, text: `\`${short}\` (${danger})`, danger: short, isDecisive: true };
}

/** The fields of a mapping that are set, and neither read nor harmless. */
export function unknownFields(value: unknown): readonly Unread[] {
  return entriesOf(value).flatMap(([key, item]) => {
    const text = textOf(item) || entriesOf(item).map(([, inner]) => textOf(inner));
    return isEmpty(item ?? null) || item === false || known.test(`${key}=${text}`)
      ? []
      : [named(key === 'provisioner' ? `${key}: ${text}` : key)];
  });
}

export function unreadFieldsOf(workload: Workload): readonly Unread[] {
  const { resource, specs, operated } = workload;
  const listed = (key: string): readonly Field[] =>
    specs.flatMap((spec) => itemsOf(spec.get(key)).map((_, index) => below(spec, key, index)));
  const claims = itemsOf(resource.get('spec', 'volumeClaimTemplates'));
  const lasting = [
    ...claims.map((claim) => dig(claim, 'metadata', 'name')),
    ...listed('volumes').flatMap((volume) => (volume.get('persistentVolumeClaim') ? [volume.get('name')] : [])),
  ];
  const dataMounts = (container?: Field): readonly unknown[] =>
    itemsOf(container?.get('volumeMounts')).filter((mount) => lasting.includes(dig(mount, 'name')));
  const wipes = (container: Field): boolean =>
    (commandOf(container).match(/\brm +-\w*[rR][^;&|\n]*|\bfind [^;&|\n]{1,200}-delete|mkfs.*/g) ?? []).some(
      (line) =>
        !/lost\+found|\.(pid|lock|sock)\b/.test(line) &&
        dataMounts(container).some((mount) => line.includes(textOf(dig(mount, 'mountPath'))) || /\$\W?\w*DATA/i.test(line)),
    );
  const own = ownContainers(workload);
  const mounts = dataMounts(own[0]);
  const parts = [
    resource.get('spec'),
    ...[...specs, ...own, ...listed('volumes')].map((each) => each.get()),
    ...claims.map((claim) => dig(claim, 'spec')),
    ...mounts,
  ];
  const when = (applies: boolean, name: string, danger?: string): readonly Unread[] => (applies ? [named(name, danger)] : []);
  const deletes = 'it seems to delete data';
  const found = [
    ...when(listed('initContainers').some(wipes), 'initContainers', deletes),
    ...when(own.some(wipes), 'command', deletes),
    ...when(mounts.length > 0 && mounts.every((mount) => dig(mount, 'readOnly') === true), 'readOnly', 'it leaves no volume to write to'),
    ...[...containersOf(workload), ...listed('initContainers')].flatMap((container) =>
      ['postStart', 'preStop'].flatMap((hook) => {
        const action = container.get('lifecycle', hook);
        const text = `${commandOf(below(container, 'lifecycle', hook, 'exec'))} ${textOf(dig(action, 'httpGet', 'path'))}`;
        return isEmpty(action ?? null) ? [] : [named(hook, removal.test(text) && 'this hook seems to remove the member or delete data')];
      }),
    ),
    ...specs.flatMap((spec) => [
      ...when(textOf(spec.get('terminationGracePeriodSeconds')) === '0', 'terminationGracePeriodSeconds', 'with 0, a member can run twice'),
      ...when(
        entriesOf(spec.get('nodeSelector')).some((pair) => spot.test(pair.map(textOf).join()) && textOf(pair[1]) !== 'false'),
        'nodeSelector',
        'spot machines can all be reclaimed at once',
      ),
      ...when(spot.test(JSON.stringify(spec.get('affinity', 'nodeAffinity') ?? '')), 'nodeAffinity'),
    ]),
    ...customKeysOf(workload)
      .filter((key) => /^host_?name$|(^|^topology\.|\bnode\.)(kube\w+|k8s)\.io\/(host|node|zone|region)/i.test(key))
      .map((key) => ({
        ...named(key, 'this `topologyKey` looks misspelled, and has no effect on nodes without that label'),
        danger: 'topology-key',
      })),
    // These keep a pod on a dead or drained machine, or allow spot machines.
    ...when(
      listed('tolerations').some(
        (each) =>
          /^$|unreachable|not-ready|unschedulable|spot\b|preemptible/.test(textOf(each.get('key'))) &&
          !(Number(each.get('tolerationSeconds') ?? Number.NaN) <= 300),
      ),
      'tolerations',
    ),
  ];
  // The fields of an operator's resource are sorted in unread.ts.
  return operated ? found : [...found, ...parts.flatMap(unknownFields)];
}
