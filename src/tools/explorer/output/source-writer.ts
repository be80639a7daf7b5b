import type { Program } from '../../../compiler/program.ts';
import type { System } from '../../../language/model/system.ts';
import { shortName, valueText } from '../../../language/model/text/value-text.ts';
import type { Type } from '../../../language/model/types.ts';

/** Writes values as source text. */
export class SourceWriter {
  constructor(
    private readonly system: System,
    private readonly program: Program,
    /** The source text of a signature, given its type and its parsed canonical form. */
    private readonly signature: (type: Type, parts: readonly unknown[]) => string = () => 'none',
  ) {}

  of(value: unknown, type: Type): string {
    return this.text(JSON.parse(this.program.canonical(value, type)), type);
  }

  /** `value` is the parsed result of `Program.canonical`. */
  text(value: unknown, type: Type): string {
    if (value === null) return 'none';
    const parts = value as readonly unknown[];
    const deployment = this.system.deployments[this.program.deployment];
    const code = this.system.protocols[deployment?.protocol ?? -1];
    switch (type.kind) {
      case 'Optional':
        return this.text(value, type.of);
      case 'Node':
        return `members.to_list[${deployment?.members.indexOf(value as number)}]`;
      case 'Enum':
        return `${shortName(type.name)}.${code?.enums.find(({ name }) => name === type.name)?.members[value as number]}`;
      case 'List':
        return `[${parts.map((part) => this.text(part, type.of)).join(', ')}]`;
      case 'Set':
        return `{${parts.map((part) => this.text(part, type.of)).join(', ')}}`;
      case 'Map':
        return `{${(value as readonly [unknown, unknown][]).map(([key, item]) => `${this.text(key, type.key)}: ${this.text(item, type.value)}`).join(', ')}}`;
      case 'Record': {
        const fields = code?.records.find(({ name }) => name === type.name)?.fields ?? [];
        return `${shortName(type.name)}(${fields.map((field, at) => `${field.name}: ${this.text(parts[at], field.type)}`).join(', ')})`;
      }
      case 'Signed':
        return this.signature(type, parts);
      case 'Data': {
        const carried = this.program.carriedType(parts[0] as string);
        return carried ? this.text(parts[1], carried) : 'none';
      }
      default:
        return valueText(value as number | string | boolean, type, this.system);
    }
  }
}
