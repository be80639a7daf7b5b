import type { Constants } from '../../../model/parts.ts';
import type { FileConstant } from '../file-names.ts';
import type { ElaboratedProtocol } from '../protocol.ts';
import { EarlyValues } from './early-values.ts';
import type { Frame } from './frames.ts';
import type { SourceFile } from './template.ts';

/**
 * The constants and protocols of a written-out system. Those that a part takes from its own file get a name such as `Site.mtbf`, which
 * the system can neither use nor hide. Those of a base keep their names if they can, because a variant sees what its base sees.
 */
export class Borrowed {
  readonly constants: FileConstant[];
  readonly protocols: Map<string, ElaboratedProtocol>;
  readonly values: EarlyValues;
  private readonly byName: Map<string, FileConstant>;

  constructor(
    private readonly file: SourceFile,
    bases: readonly SourceFile[],
    settings: Constants,
  ) {
    const isFree = (name: string): boolean => !file.constants.some(({ code }) => code.name === name);
    const inherited = new Map(bases.toReversed().flatMap(({ constants }) => constants.map((each) => [each.code.name, each] as const)));
    this.constants = [...file.constants, ...[...inherited].flatMap(([name, constant]) => (isFree(name) ? rename(constant, name) : []))];
    this.byName = new Map(this.constants.map((constant) => [constant.code.name, constant]));
    this.protocols = new Map([...bases.toReversed(), file].flatMap(({ names }) => [...names.protocols]));
    this.values = new EarlyValues(settings, this.constants);
  }

  hasConstant(name: string): boolean {
    return this.byName.has(name);
  }

  /** What the system calls a constant of the frame's file. Null if the file has none. */
  nameConstant(name: string, { template }: Frame, isHidden: boolean): string | null {
    const constant = template.file.constants.find(({ code }) => code.name === name);
    if (!constant) return null;
    if (!isHidden && this.byName.get(name)?.declaration === constant.declaration) return name;
    const alias = findAlias(
      `${template.node.name}.${name}`,
      (each) => (this.byName.get(each) ?? constant).declaration === constant.declaration,
    );
    if (this.byName.has(alias)) return alias;
    const renamed = rename(constant, alias);
    this.byName.set(alias, renamed);
    this.constants.push(renamed);
    this.values.addFileConstant(renamed);
    return alias;
  }

  /** What the system calls a protocol of the frame's file. */
  nameProtocol(name: string, { template }: Frame): string {
    const protocol = template.file.names.protocols.get(name);
    if (template.file === this.file || !protocol || this.protocols.get(name) === protocol) return name;
    const alias = findAlias(`${template.node.name}.${name}`, (each) => (this.protocols.get(each) ?? protocol) === protocol);
    this.protocols.set(alias, protocol);
    return alias;
  }
}

function rename(constant: FileConstant, name: string): FileConstant {
  return { ...constant, code: { ...constant.code, name, value: constant.inlined } };
}

/** Parts of different files can have the same name. */
function findAlias(wanted: string, fits: (alias: string) => boolean): string {
  return fits(wanted) ? wanted : findAlias(`${wanted}'`, fits);
}
