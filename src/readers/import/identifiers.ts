/** Keywords and built-in names, which generated identifiers must avoid. */
const taken: readonly string[] = [
  ...[
    'let',
    'if',
    'else',
    'for',
    'match',
    'return',
    'assert',
    'send',
    'broadcast',
    'reply',
    'set',
    'cancel',
    'emit',
    'call',
    'to',
    'and',
    'or',
  ],
  ...[
    'not',
    'implies',
    'leads_to',
    'in',
    'mod',
    'then',
    'forall',
    'exists',
    'true',
    'false',
    'none',
    'import',
    'as',
    'is',
    'nodes',
    'members',
    'self',
    'peers',
    'n',
  ],
  ...[
    'node',
    'zone',
    'link',
    'channel',
    'timing',
    'faults',
    'run',
    'quorum',
    'slices',
    'system',
    'protocol',
    'seed',
    'scenario',
    'workload',
  ],
  ...['majority', 'atleast', 'weighted', 'grid', 'neighbors', 'on', 'with', 'under', 'expect', 'const', 'outage', 'crash', 'byzantine'],
];

/** Generates valid, unique dsys identifiers that stay close to the original names. */
export class Identifiers {
  private readonly used = new Set<string>(taken);
  /** The next number to try for each base name, so that thousands of similar names take linear time. */
  private readonly suffixes = new Map<string, number>();

  /**
   * Converts a text to a lower-case name, and appends a number if that is taken. Latin letters become ASCII, and other scripts stay.
   * Uses `otherwise` if no characters remain.
   */
  unique(text: string, otherwise: string): string {
    const plain = text
      .normalize('NFKD')
      .replace(/(?<=\p{Script=Latin}|[^\p{L}\p{M}]|^)\p{M}+|\p{Default_Ignorable_Code_Point}/gu, '')
      .normalize('NFC')
      .toLowerCase()
      .replace(/(?:[^\p{L}\p{M}0-9]|(?![a-z])\p{Script=Latin})+/gu, '_')
      .replace(/^_+|_+$/g, '')
      .replace(/^(.{32}).+/u, '$1')
      .replace(/_+$/, '');
    const base = plain === '' ? otherwise : /^[0-9]/.test(plain) ? `${otherwise}_${plain}` : plain;
    let name = base;
    let next = this.suffixes.get(base) ?? 2;
    while (this.used.has(name)) name = `${base}_${next++}`;
    this.suffixes.set(base, next);
    this.used.add(name);
    return name;
  }
}
