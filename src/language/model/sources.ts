import type { System } from './system.ts';

/** The value of each `source` that names workloads or resources. That of a zone is only another name. */
export function sourcesOf({ groups, backups = [], services }: System): readonly string[] {
  return [...groups.map(({ attributes }) => attributes), ...backups, ...services.map(({ external }) => external)].flatMap(
    (each) => each?.source ?? [],
  );
}

export function hasSources(system: System): boolean {
  return sourcesOf(system).length > 0;
}

/** The addresses in the value of a `source`. A comma inside the quoted key of a Terraform address separates nothing. */
export function addressesOf(source: string): readonly string[] {
  const addresses = (source.match(/(?:"[^"]*"|[^,])+/g) ?? []).map((address) => address.trim());
  return addresses.length === 0 ? [source] : [...new Set(addresses)];
}
