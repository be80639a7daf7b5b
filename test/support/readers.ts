/*
 * Readers of the formats that dsys writes for other tools. They are loaded by name, so that type checking doesn't read their types too.
 */

/** Mermaid's parser: rejects with what is wrong with a diagram. */
export async function readMermaid(text: string): Promise<{ readonly diagramType: string }> {
  return (await load('mermaid')).default.parse(text);
}

/** GitHub Flavored Markdown as HTML. */
export async function readMarkdown(text: string): Promise<string> {
  return (await load('marked')).marked.parse(text, { gfm: true });
}

/** A value in EDN; maps as objects, keywords as strings. */
export async function readEdn(text: string): Promise<unknown> {
  return (await load('edn-data')).parseEDNString(text, { mapAs: 'object', keywordAs: 'string' });
}

export interface JunitSuites {
  readonly time: number;
  readonly testsuite: readonly {
    readonly name: string;
    readonly time: number;
    readonly testcase: readonly { readonly name: string; readonly classname: string; readonly file: string; readonly time: number }[];
  }[];
}

export async function readJunit(text: string): Promise<JunitSuites> {
  return (await load('junit2json')).parse(text);
}

// biome-ignore lint/suspicious/noExplicitAny: see above
function load(name: string): Promise<any> {
  return import(name);
}
