/*
 * The parts of an address or a path that a report may print. A value can have credentials anywhere, so these functions build a new
 * text from the parts that they recognize, and drop everything else.
 */

const omitted = '…';
const address = /^([a-z][\w+.-]*:\/\/)?(?:[^/?#]*@)?((?:[\w.$(){}-]+|\[[\da-f:]+\])(?::\d{1,5})?)(?:[/?#][^@]*)?$/i;
const plainPath = /^(?!.*\/\/)[\w./~$(){} -]*$/;

/** The scheme, host and port of an address. */
export function endpointOf(value: string): string {
  const [, scheme = '', host] = address.exec(value) ?? [];
  return host === undefined ? omitted : `${scheme}${host}`;
}

/**
 * The addresses in a list of `NAME=URL` or `ID@HOST` entries, from their host on. An `@` in a path or a query starts no host, so
 * `endpointOf` still sees what precedes it.
 */
export function listAddresses(list: string): string[] {
  const entries = list.split(/[\s,"']/).filter((entry) => /:\/\/|@/.test(entry));
  return entries.map((entry) => entry.replace(/^(?:[^/?#]*:\/\/)?(?:[^/?#]*@)?/, '')).filter(Boolean);
}

/** The path of a file or directory, or the endpoint if the value is a URL. */
export function locationOf(value: string): string {
  if (plainPath.test(value)) return value;
  return value.includes('://') ? endpointOf(value) : omitted;
}
