import { upgradeText } from '../../src/stored/text/upgrade-text.ts';
import { library } from './library.ts';

const uri = 'file:///old.dsys';

/** `others` has the files that it imports, by their names. */
export function upgradeOf(text: string, others: Readonly<Record<string, string>> = {}) {
  const readText = (each: string) => (each === uri ? text : others[each.slice('file:///'.length)]);
  return upgradeText([uri], { readText, library }).get(uri)!;
}

export const upgraded = (...given: Parameters<typeof upgradeOf>): string => upgradeOf(...given).text;
