import { dig, entriesOf, itemsOf, textOf } from './values.ts';

/* Lists all settings in a configuration file, a command line or a value of a manifest, whether dsys knows them or not. */

export interface NamedValue {
  /** With the sections around it, such as `storage.journal.enabled`. */
  readonly name: string;
  /** Without the sections of a file. */
  readonly key: string;
  readonly value: string;
  /** Set if the name may really be part of a value, such as a line of a private key: the words that a report uses in its place. */
  readonly standIn?: string;
}

/** Whether a text is a shell script whose branches or loops decide which of its settings apply. */
export function isScript(text: string): boolean {
  return /^#!|^[ \t]*(if|case|for|while|until) .{0,400}(\bthen|\bin|\bdo|\])[ \t]*$|; *(then|do) /m.test(text);
}

/** The flags of a command line, with or without a value, and its `key=value` arguments. */
export function flagsIn(line: string, source: string): readonly NamedValue[] {
  const command = line.replace(/(?<=sh) -[ceux]+ /, ' ');
  const flags = /(?<![^\s"'])(?:(-D|-E|--?)([a-zA-Z][\w.-]{1,80})(?:=| +(?![-\s]|[\w.-]{1,80}=))?|([a-zA-Z][\w.-]{1,80})=)("[^"]*"|\S*)/g;
  // The flags of the Java runtime aren't the product's.
  return [...command.matchAll(flags)]
    .filter(([flag]) => !/^-X/.test(flag))
    .map(({ 1: dashes = '', 2: flag, 3: key = flag ?? '', 4: value = '', index }) => {
      const setting = { name: `${dashes.replace(/-[DE]/, '')}${key}`, key, value };
      // After `--password`, the next word is its value, whatever it looks like. After `--override`, it is a dotted key.
      const mayBeValue = /(^|\s)--?[\w.-]+ +["']?$/.test(command.slice(Math.max(0, index - 100), index)) && !key.includes('.');
      const mayBePhrase = index === 0 && !command.includes(`${key}=`);
      const isName = dashes === '--' || (hasContent(value) && !mayBeValue && !mayBePhrase);
      return isName ? setting : { ...setting, standIn: `other words in ${source}` };
    });
}

/** Base64 ends with `=`, which looks like an assignment of nothing, or of the fields that follow it. */
function hasContent(value: string): boolean {
  return /[^=\s"']/.test(value) && !/^[=,;]/.test(value);
}

const configurationFile = /\.(conf|cnf|cfg|properties|ya?ml)$/;

/** The settings of a file with properties, YAML, TOML, HCL, JSON or XML. Indentation shows which section a line is in. */
function settingsInFile(text: string, file: string): readonly NamedValue[] {
  const sections: { readonly indent: number; readonly key: string }[] = [];
  const lines = /^\s*\{/.test(text) ? text.replace(/([{,])(?= ?")/g, '$1\n') : text;
  const allowsSpace = file === '' || configurationFile.test(file);
  const standIn = `other lines of ${file === '' ? 'its configuration' : `\`${file}\``}`;
  return lines.split('\n').flatMap((line): readonly NamedValue[] => {
    const [, margin = '', key, separator = '', rest = ''] =
      /^([ \t]*)(?:- |export |<)?"?((?:sentinel )?[a-zA-Z][\w.-]{0,120})"?([ \t]*[=:>]?[ \t]*)(.*)/.exec(line) ?? [];
    if (key === undefined) return [];
    while ((sections.at(-1)?.indent ?? -1) >= margin.length) sections.pop();
    const name = [...sections.map((section) => section.key), key].join('.');
    const value = rest.replace(/(\s#|<\/).*/, '').trim();
    const isPadding = /^=\s/.test(separator);
    const isName = hasContent(value) && !isPadding && (allowsSpace ? separator : separator.trim()) !== '';
    if (!value.endsWith('{') && (value !== '' || !/[:>]/.test(line))) return [{ name, key, value, ...(!isName && { standIn }) }];
    sections.push({ indent: margin.length, key });
    return [];
  });
}

/** The settings in a mapping, a list of lines or variables, or the text of a file. */
export function settingsIn(value: unknown, name = ''): readonly NamedValue[] {
  if (Array.isArray(value)) {
    if (name !== '' && value.every((item) => !/[\s=]/.test(textOf(item)) && typeof item !== 'object'))
      return [{ name, key: name, value: value.join() }];
    return itemsOf(value).flatMap((item) =>
      isVariable(item) ? settingsIn(dig(item, 'value') ?? '$', textOf(dig(item, 'name'))) : settingsIn(item),
    );
  }
  if (typeof value === 'object') return entriesOf(value).flatMap(([key, item]) => settingsIn(item, name ? `${name}.${key}` : key));
  const text = textOf(value);
  if (text === '' || name.endsWith('.sh') || isScript(text)) return [];
  if (/^\s*--?[a-z]/i.test(text)) return flagsIn(text, name === '' ? 'its arguments' : `\`${name}\``);
  return name === '' || /\n|^\{"/.test(text) || configurationFile.test(name)
    ? settingsInFile(text, name)
    : [{ name, key: name, value: text }];
}

export function isVariable(item: unknown): boolean {
  return dig(item, 'name') !== undefined && (dig(item, 'value') ?? dig(item, 'valueFrom')) !== undefined;
}
