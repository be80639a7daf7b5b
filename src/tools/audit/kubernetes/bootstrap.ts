import type { CatalogueEntry } from '../catalogue.ts';
import { machineOf } from '../listings/listing.ts';
import { endpointOf } from '../locations.ts';
import { type Clause, clause } from '../statements.ts';
import type { Candidate } from './configuration.ts';
import { expanded } from './configuration.ts';
import { isAlone } from './probes.ts';
import { settingsOf } from './unread.ts';
import { dig, itemsOf, textOf } from './values.ts';
import { containersOf } from './workloads.ts';

/* Checks that a new cluster can form and serve clients, for a product whose members find each other in a list of `NAME=URL`. */

/** Why the first pod of a StatefulSet would fail to start, join or serve, as a clause. The input must show all of its settings. */
export function bootstrapMistake(part: Candidate, { listens, voters, memberId }: CatalogueEntry): Clause | undefined {
  const { workload, configuration } = part;
  const { resource } = workload;
  const [listKey, addressKey] = [voters?.keys[0], voters?.addressKeys?.[0]];
  if (!listens || !listKey || !addressKey || resource.kind !== 'StatefulSet') return undefined;
  const pod = `${workload.name}-${textOf(resource.get('spec', 'ordinals', 'start')) || 0}`;
  const variables = containersOf(workload).flatMap((container) => itemsOf(container.get('env')));
  const podNames = new Map(
    variables
      .filter((variable) => dig(variable, 'valueFrom', 'fieldRef', 'fieldPath') === 'metadata.name')
      .map((variable) => [textOf(dig(variable, 'name')), pod]),
  );
  const textAt = (key: string): string => configuration.lookUp([key])?.value ?? '';
  const listAt = (key: string): readonly string[] => expanded(textAt(key), podNames).split(',').filter(Boolean);
  const [members, advertised, peers, clients] = [
    listAt(listKey),
    listAt(addressKey),
    listAt(listens.peers),
    listens.clients.flatMap(listAt),
  ];
  if (members.length === 0) return undefined;
  const settings = settingsOf(part);
  const named = (pattern: string): string | undefined =>
    settings.find(({ name, value }) => new RegExp(`^(${pattern})$`, 'i').test(name) && value !== 'false')?.value;

  const name = expanded(named(memberId ?? '') ?? '', podNames);
  const expected = members.filter((member) => member.startsWith(`${name}=`)).map((member) => member.slice(name.length + 1));
  if (name === '') return clause('no-name', [], "its pods can't start without a `--name`");
  // Without a shell, only `$(NAME)` is replaced, and only with a variable from `env`.
  const [reference, variable] = /\$\((\w+)\)|\$\{?\w+\}?/.exec(name) ?? [];
  if (reference && !variables.some((each) => dig(each, 'name') === variable))
    return clause(
      'unreplaced-name',
      [reference],
      `its pods can't start: Kubernetes doesn't replace \`${reference}\` in \`--name\`; write \`$(NAME)\` with a variable from \`env\``,
    );
  if (expected.length === 0 && isLiteral(name, ...members.map((member) => member.replace(/=.*/, ''))))
    return clause('unlisted-name', [pod, name], `\`${pod}\` can't start: its name \`${name}\` isn't in \`--${listKey}\``);
  if (advertised.length === 0) return clause('no-advertised-url', [], `its pods can't start without \`--${addressKey}\``);
  // Different host names can resolve to the same address, so only schemes and ports are compared.
  const unlisted = advertised.find((url) => lacksEndpoint(expected, url));
  if (unlisted)
    return clause(
      'unlisted-url',
      [pod, unlisted, ...expected],
      `\`${pod}\` can't start: it advertises \`${endpointOf(unlisted)}\`, but \`--${listKey}\` has \`${expected.map(endpointOf)}\``,
    );
  if (workload.replicas > 1 && expanded(textAt(listens.token), podNames) !== textAt(listens.token))
    return clause('different-tokens', [], `its pods reject each other: each has a different \`--${listens.token}\``);
  const unsecured =
    (named(listens.certificates.peers) === undefined && peers.find(isSecure)) ||
    (named(listens.certificates.clients) === undefined && clients.find(isSecure));
  if (unsecured)
    return clause('no-certificate', [unsecured], `its pods can't start: they have no certificate for \`${endpointOf(unsecured)}\``);

  // A sidecar can forward connections, and so can a Service that isn't headless.
  if (!isAlone(workload)) return undefined;
  const unheard = advertised.find(
    (url) => url.includes(`//${pod}.${textOf(resource.get('spec', 'serviceName'))}`) && lacksEndpoint(peers, url),
  );
  if (unheard)
    return clause(
      'unheard-url',
      [pod, unheard, ...peers],
      `its pods can't reach each other: \`${pod}\` advertises \`${endpointOf(unheard)}\`, but listens on \`${peers.map(endpointOf)}\``,
    );
  if (clients.every((url) => machineOf(url) === 'localhost') && !workload.specs[0]?.get('hostNetwork'))
    return clause(
      'local-clients',
      [],
      `it listens for clients only on \`localhost\`; add the pod's address to \`--${listens.clients[0]}\``,
    );
  return undefined;
}

function isLiteral(...texts: readonly string[]): boolean {
  return !texts.some((text) => text.includes('$'));
}

function isSecure(url: string): boolean {
  return url.startsWith('https:');
}

/** Whether some URLs are known, and none of them has the scheme and port of `url`. */
function lacksEndpoint(urls: readonly string[], url: string): boolean {
  const [wanted = '', ...others] = [url, ...urls].map((each) => each.replace(/\/\/.*:/, ''));
  return others.length > 0 && isLiteral(wanted, ...others) && !others.includes(wanted);
}
