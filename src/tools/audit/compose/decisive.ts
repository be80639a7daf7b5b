import { addressesIn } from '../application/addresses.ts';
import { isNamedLike } from '../availability.ts';

/** The keys of a service below which most values mean nothing to the audit. */
const freeText = /^(environment|labels|healthcheck|logging|user)$/;
/** A longer text is a script or a whole configuration. */
const maxLength = 1000;

/** Whether a variable in the text at a path of a Compose file may be an address, a volume or a number of copies. */
export function isDecisive(variable: string, text: string, path: readonly string[]): boolean {
  const [top = '', , section = ''] = path;
  // An extension counts where an alias uses it.
  if (top.startsWith('x-') || /(password|secret|token|key)$/i.test(variable)) return false;
  if (top !== 'services' || !freeText.test(section) || text.length > maxLength) return true;
  const [, key = path.at(-1) ?? '', value = text] = /^([\w.-]+)=(.*)/s.exec(text) ?? [];
  const example = value.replace(/\$\{[^}$]*\}|\$\w+/g, 'a');
  return [key, variable].some((name) => addressesIn(name, example).length > 0 || addressesIn(name, 'a').length > 0 || isSuspect(name));
}

function isSuspect(name: string): boolean {
  return isNamedLike('copies', name) || isNamedLike('availability', name) || /(data|dirs?|directory|path)$/i.test(name);
}
