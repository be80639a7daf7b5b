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
  { pattern: /^\[validators\] *$/m, refusal: 'it is a manifest of CometBFT without any `[node.NAME]`; import the whole manifest' },
  {
    pattern: /^\[(consensus|p2p|mempool)\] *$/m,
    refusal:
      'it is the `config.toml` of a node, which names no validators; import the genesis file beside it, and its timeouts are read too',
  },
  {
    pattern: /^hosts: *$/m,
    refusal: 'it is a configuration of Shadow, which doesn\'t say which hosts validate; read its graph with `node host from "graph.gml"`',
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
