import { existsSync } from 'node:fs';
import { alignColumns } from '../../../base/columns.ts';
import { printableLine } from '../../../base/printable.ts';
import { suggestion } from '../../api/checker.ts';
import { UsageError } from '../../api/exit-code.ts';
import type { InitOptions } from '../options.ts';
import { otherProducts, templateNamed, templates } from '../templates.ts';
import type { Terminal } from '../terminal.ts';
import { writeWhole } from '../whole-file.ts';

/** `dsys init [TEMPLATE]` */
export function init(terminal: Terminal, name: string | undefined, { out = `${name?.split('/').at(-1)}.dsys` }: InitOptions): void {
  if (name === undefined) {
    const rows = Object.entries(templates).map(([each, { summary }]) => [each, summary]);
    const list = alignColumns(rows).map((row) => `  ${row.join('  ')}\n`);
    terminal.print(
      `Templates:\n${list.join('')}\nAny other product of "dsys/products" works too, such as mongodb or zookeeper.\nTo test your own program, copy a system such as maelstrom/lin-kv.\n\nTo start with one, run for example: dsys init etcd\n`,
    );
    return;
  }
  const template = templateNamed(name);
  if (!template) {
    const names = [...Object.keys(templates), ...otherProducts()];
    const containing = names.filter((each) => each.includes(name.toLowerCase()));
    throw new UsageError(`unknown template \`${name}\`${suggestion(name, containing.length > 0 ? containing : names)}`);
  }
  if (existsSync(out)) throw new UsageError(`\`${out}\` already exists; choose another name with --out FILE`);
  writeWhole(out, template.text);
  const shown = printableLine(out);
  terminal.print(`Wrote ${shown}: ${template.summary}.\n\nNext:\n  dsys check ${shown}\n  dsys ${template.next ?? 'test'} ${shown}\n`);
}
