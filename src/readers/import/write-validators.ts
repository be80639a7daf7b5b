import { roundTo } from '../../base/units.ts';
import { Identifiers } from './identifiers.ts';
import { type Chain, cometChain, isUrl, type Validator } from './validator.ts';

/** Sums of whole numbers up to this one are exact, with room for the products in a protocol's thresholds. */
const maxTotal = 1e14;

/** A chain with these validators, in which any one validator, or one domain of any kind, can be Byzantine. */
export function writeValidators(validators: readonly Validator[], from: string, chain: Chain = cometChain): string {
  const { product, settings, hasStakes } = chain;
  const identifiers = new Identifiers();
  for (const name of ['validator', 'chain', 'domain', 'domains', 'zones', 'any', 'of']) identifiers.unique(name, name);
  const exponent = exponentFor(validators.map(({ stake }) => stake));
  const stakes = validators.map(({ stake, name }, at) =>
    `    ${Math.max(1, Math.round(stake * 10 ** exponent))}, // ${at} ${isUrl(name) ? '' : comment(name)}`.trimEnd(),
  );
  const columns = [...new Set(validators.flatMap(({ domains }) => [...domains.keys()]))];
  const group = `  node validator[${validators.length}]`;
  const lines = [
    `// Imported from ${comment(from)}.${exponent === 0 ? '' : ` Stakes are multiplied by 1e${exponent}, and rounded.`}`,
    `import ${product} from "dsys/products"`,
    '',
    'system Validators {',
    ...(hasStakes ? [`${group} (stake: [`, ...stakes, '  ])'] : [group]),
    `  run ${product}${settings.length > 0 ? `(${settings.join(', ')})` : ''} as chain on validator`,
    '  faults OneValidator { byzantine 1 of validator }',
    ...columns.flatMap((column) => domainLines(validators, column, identifiers)),
    '}',
  ];
  return `${lines.join('\n')}\n`;
}

const comment = (text: string): string => text.replace(/[^\p{L}\p{N} -~]/gu, '?').slice(0, 80);

/** Voting power is a whole number. This is the power of ten that makes the stakes whole, as far as their total allows. */
function exponentFor(stakes: readonly number[]): number {
  const most = Math.floor(Math.log10(maxTotal / stakes.reduce((sum, stake) => sum + stake, 0)));
  let exponent = Math.min(0, most);
  while (exponent < most && !stakes.every((stake) => Number.isInteger(roundTo(stake * 10 ** exponent, 15)))) exponent++;
  return exponent;
}

/** Validators with an empty field share one domain, because nothing says that they are independent. */
function domainLines(validators: readonly Validator[], column: string, identifiers: Identifiers): string[] {
  const kind = identifiers.unique(column === 'zone' ? 'site' : column.replace(/_domain$/, ''), 'kind');
  const spellingOf = (at: number): string => validators[at]?.domains.get(column)?.toLowerCase() || `unknown ${kind}`;
  const domains = Array.from(Map.groupBy(validators.keys(), (at) => appearanceOf(spellingOf(at))).values(), (members) => {
    const spellings = [...new Set(members.map(spellingOf))];
    const note = spellings.length > 1 ? ` // written as ${comment(spellings.join(', '))}` : '';
    return { name: identifiers.unique(spellings[0] as string, kind), members: members.map((at) => `validator[${at}]`), note };
  });
  return [
    '',
    ...domains.map(({ name, members, note }) => `  domain ${kind} ${name} = {${wrapped(members)}}${note}`),
    `  faults One${kind.charAt(0).toUpperCase()}${kind.slice(1)} { byzantine any ${kind} }`,
  ];
}

/** Cyrillic and Greek letters that look like Latin ones in upper or lower case. */
const [foreign, latin] = ['аеорсухіјѕкмнтвαβεικορτχ', 'aeopcyxijskmhtbabeikoptx'];

/** Names that look alike are one domain, because splitting a domain would hide that it can fork the chain. */
function appearanceOf(name: string): string {
  const letters = name.normalize('NFKD').replace(/\p{Cc}(?:\[[\d;]*m)?|[\u0300-\u036f]|(?<!\d)[\p{P}\p{Cf}\s]|[\p{P}\p{Cf}\s](?!\d)/gu, '');
  return Array.from(letters, (letter) => latin[foreign.indexOf(letter)] ?? letter).join('');
}

const itemsPerLine = 6;

function wrapped(items: readonly string[]): string {
  if (items.length <= itemsPerLine) return items.join(', ');
  return `${items.map((item, at) => `${at % itemsPerLine === 0 ? '\n    ' : ' '}${item},`).join('')}\n  `;
}
