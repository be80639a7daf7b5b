/* Files that people try as lists of validators. Their first mistake as JSON or CSV wouldn't say why they are refused. */

interface ForeignFormat {
  readonly pattern: RegExp;
  readonly refusal: string;
}

const usual = 'import a genesis file in JSON, or a CSV file such as `name,stake,operator`';

/** The more specific come first. */
const formats: readonly ForeignFormat[] = [
  { pattern: /^\s*$/, refusal: `it is empty; ${usual}` },
  { pattern: /^\s*(\/\/|\/\*|#.*\n\s*\{)/, refusal: "it isn't JSON, because it begins with a comment; remove the comment" },
  { pattern: /^\s*<(!doctype )?html\b/i, refusal: 'it is a web page; download the raw file instead' },
  {
    pattern: /^\[(validators|node\.[\w-]+)\] *$/m,
    refusal:
      "it is a TOML manifest of CometBFT's end-to-end tests, which dsys doesn't read; import the testnet's genesis.json, or list its `[validators]` in a CSV file such as `name,stake`",
  },
  {
    pattern: /^participants(_matrix)?: *$/m,
    refusal:
      "it is a YAML file of Kurtosis participants, which dsys doesn't read; list them in a CSV file such as `name,stake,el_client,cl_client`",
  },
  { pattern: /^validators: *\r?\n *- /m, refusal: "it is YAML, which dsys doesn't read; if a query printed it, add `--output json`" },
  { pattern: /^[\w.-]+ = \S/m, refusal: `it is TOML, which dsys doesn't read; ${usual}` },
  { pattern: /^[\w-]+:( [^,;\t\n]*)?\n[ -]*[\w-]+:\s/m, refusal: `it is YAML, which dsys doesn't read; ${usual}` },
];

/** Why a text that couldn't be read is refused, if its format tells. */
export function explainForeignFormat(text: string): string | undefined {
  const start = text.slice(0, 10_000);
  return formats.find(({ pattern }) => pattern.test(start))?.refusal;
}
