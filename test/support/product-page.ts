import { categories, type LibraryProduct, libraryProducts } from './products.ts';

/* The tables of docs/reference/products.md, which are generated from the declarations. The text around them is written by hand. */

const cell = (text: string): string => text.replace(/\s+/g, ' ').replaceAll('|', '\\|');
const sentence = (text: string): string => text.replace(/\.$/, '');
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.map(cell).join(' | ')} |\n`).join('');
}

function overview({ name, path, version, code, protocolPath, covers, omissions }: LibraryProduct): string[] {
  const protocol = `[${code.name}](../../library/${protocolPath}.dsys)`;
  return [`[${name}](../../library/${path}.dsys)`, version ?? '', protocol, sentence(covers ?? ''), capital(omissions.join('; '))];
}

/** A default that is computed from the nodes is too long for a table, and the setting's comment explains it. */
function setting({ name, detail }: LibraryProduct['settings'][number]): string {
  const value = / = ("[^"]*"|[\w.%/]+|\[\])$/.exec(detail)?.[1];
  return value === undefined || /^(?!true$|false$)[a-z]/.test(value) ? `\`${name}\`` : `\`${name}: ${value}\``;
}

function defaults({ name, settings, roles, sources }: LibraryProduct): string[] {
  const names = roles.map((role) => `\`${role.name}\``);
  return [name, settings.map(setting).join(', ') || 'none', names.join(', ') || 'none', sources.map(sentence).join('. ')];
}

function describeRanges({ name, settings, ranges }: LibraryProduct): string[] {
  const declared = settings.flatMap(
    (each) => / (?:from|to) .*?(?= = |$)/.exec(each.detail)?.map((ends) => `\`${each.name}${ends}\``) ?? [],
  );
  return [name, declared.join(', '), sentence(ranges ?? '')];
}

/** The page with a new table below each of its headings that has one. */
export function withProductTables(page: string): string {
  const products = libraryProducts();
  const tables: Record<string, string> = {
    ...Object.fromEntries(
      categories.map((category) => [
        category,
        table(
          ['product', 'matches', 'protocol', 'covers', 'leaves out'],
          products.filter((each) => each.category === category).map(overview),
        ),
      ]),
    ),
    'Settings and defaults': table(['product', 'settings', 'roles', 'source of the defaults'], products.map(defaults)),
    Ranges: table(['product', 'ranges', 'source'], products.filter((each) => each.settingRanges).map(describeRanges)),
    'Power cuts': table(
      ['product', 'when a write is on disk'],
      products.flatMap(({ name, powerCuts }) => (powerCuts ? [[name, sentence(powerCuts)]] : [])),
    ),
  };
  const missing = Object.keys(tables).filter((heading) => !page.includes(`\n## ${heading}\n`));
  if (missing.length > 0) throw new Error(`docs/reference/products.md lacks the sections ${missing.join(', ')}`);
  return page
    .split(/^(?=## )/m)
    .map((section) => {
      const generated = tables[/^## (.*)/.exec(section)?.[1] ?? ''];
      return generated === undefined ? section : section.replace(/^(?:\|.*\n)+/m, () => generated);
    })
    .join('');
}
