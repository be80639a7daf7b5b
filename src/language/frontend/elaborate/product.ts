import { contains, type Span } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import type { Expression, Parameter, ProductCode } from '../../model/code.ts';
import { shadowedName } from '../../model/product.ts';
import type { Type } from '../../model/types.ts';
import type { ProductDeclaration, ProductMember, ProductNote, ProductRole, Runs, Setting } from '../generated/ast.ts';
import { configurationNames } from '../setting-names.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../syntax.ts';
import { resolveType } from '../types/resolve.ts';
import { BOOL, ERROR, listOf, NODES, QUORUM, rangeOf, typeToString } from '../types/type.ts';
import { elaborateAllowedStep } from './allowed-steps.ts';
import { elaborateArguments, type FormalParameter } from './arguments.ts';
import { Body } from './body.ts';
import { elaborateCarriers } from './carriers.ts';
import type { Declaration, Elaboration } from './context.ts';
import { elaborateExpression } from './expressions.ts';
import { isNamed, type Namespace, takeName } from './members.ts';
import { elaboratePauses } from './pauses.ts';
import { canBeHidden } from './precedence.ts';
import type { MappedArgument } from './product-wording.ts';
import { type ElaboratedProtocol, elaborateConstant, elaborateQuorum } from './protocol.ts';
import { elaborateRequirement, elaborateRisk } from './requirement.ts';
import { checkRoles } from './roles.ts';
import type { Scope } from './scope.ts';
import { elaborateServes } from './serves.ts';
import { productSharding } from './sharding.ts';
import { type ProductParts, specialize } from './specialize.ts';
import { valueSymbol, withDelay, withSeedIndex } from './symbols.ts';

/** The parts of a product that a `run` line refers to. Everything else in a system refers to its protocol. */
export interface ElaboratedProduct {
  readonly protocol: ElaboratedProtocol;
  readonly settings: readonly FormalParameter[];
  readonly roles: ReadonlyMap<string, Declaration>;
}

/** Finds a protocol or product by its name in the file. Returns null after reporting an unknown name. */
type Resolve = (name: string, span: Span) => ElaboratedProtocol | null;

/** Elaborates a product into a variant of its protocol. Returns null after reporting that it has no protocol. */
export function elaborateProduct(
  node: ProductDeclaration,
  outer: Scope,
  context: Elaboration,
  resolve: Resolve,
): ElaboratedProtocol | null {
  const declaration = context.declare('protocol', node, `product ${node.name}`);
  const [runs, ...others] = membersOf(node, 'Runs');
  for (const other of others) {
    context.error('DS1050', spanOf(other), 'a product can run only one protocol', { help: 'Declare one product for each protocol.' });
  }
  if (!runs) {
    context.error('DS1050', spanOf(node), `product \`${node.name}\` runs no protocol`, { help: 'Add a line such as `runs Raft`.' });
    return null;
  }
  const span = spanOfProperty(runs, 'protocol');
  const protocol = resolve(runs.protocol, span);
  if (protocol?.product) {
    const help = `Run its protocol, \`${protocol.code.name}\`.`;
    context.error('DS1050', span, `\`${runs.protocol}\` is a product, and a product can only run a protocol`, { help });
  }
  return protocol && !protocol.product
    ? new ProductElaborator(node, declaration, runs, protocol, outer, context, resolve).elaborate()
    : null;
}

function membersOf<Kind extends ProductMember['$type']>(node: ProductDeclaration, kind: Kind): Extract<ProductMember, { $type: Kind }>[] {
  return node.members.filter((member): member is Extract<ProductMember, { $type: Kind }> => member.$type === kind);
}

/** The types of the numbers that fixes change. */
const rangedTypes: ReadonlySet<Type['kind']> = new Set(['Int', 'Real', 'Duration']);

class ProductElaborator {
  private readonly scope: Scope;
  private readonly names: Namespace = new Map();
  private readonly settings: FormalParameter[] = [];
  private readonly roles = new Map<string, Declaration>();

  constructor(
    private readonly node: ProductDeclaration,
    private readonly declaration: Declaration,
    private readonly runs: Runs,
    private readonly protocol: ElaboratedProtocol,
    outer: Scope,
    private readonly context: Elaboration,
    private readonly resolve: Resolve,
  ) {
    this.scope = outer.within(protocol.environment, 'constant');
  }

  elaborate(): ElaboratedProtocol {
    const { node, context, protocol, declaration } = this;
    const firstUse = context.uses.length;
    // Roles are bound before the settings are declared, because the nodes must be known before a default such as `n / 2`.
    const written = membersOf(node, 'ProductRole').filter(isNamed);
    const roles = written.length > 0 ? written.map((role) => this.role(role)) : this.inheritedRoles();
    const bindings = this.bindings();
    const settings = node.settings.filter(isNamed).map((setting) => this.setting(setting));
    const settingRanges = node.settings.filter(isNamed).flatMap((setting, at) => this.elaborateRange(setting, settings[at]?.type ?? ERROR));
    const constants = this.constants();
    const mapped = this.mappedArguments();
    const quorums = this.quorums();
    const sharding = productSharding(membersOf(node, 'Shards'), protocol, this.roles, bindings, this.pure('constant'), context);
    const serves = elaborateServes(membersOf(node, 'Serves'), this.pure('constant'), context);
    const carriers = elaborateCarriers(membersOf(node, 'CarriedBy'), this.pure('constant'), context);
    const parts: ProductParts = {
      ...(carriers && { carriers }),
      ...(serves && { serves }),
      ...(sharding && { sharding }),
      parameters: [...roles, ...settings],
      constants,
      quorums,
      requirements: membersOf(node, 'Requires').map((each) => elaborateRequirement(each, this.pure('requirement'), context)),
      pauses: elaboratePauses(membersOf(node, 'Pause'), [], protocol.environment, this.pure('requirement'), context),
      risks: membersOf(node, 'Risks').map((each) => elaborateRisk(each, this.pure('requirement'), context)),
    };
    const known = { protocol: protocol.code, roles: this.roles, settings: this.settings };
    const allowedSteps = membersOf(node, 'AllowedStep').flatMap(
      (step) => elaborateAllowedStep(step, known, this.pure('constant'), context) ?? [],
    );
    const product: ProductCode = {
      name: node.name,
      version: this.version(),
      sources: this.notes('source').map(({ text }) => text),
      omissions: this.notes('omits').map(({ text }) => text),
      gaps: this.gaps(),
      roles: roles.map(({ name, value }) => ({ name, otherwise: value })),
      bindings,
      uses: this.uses(),
      ...(allowedSteps.length > 0 && { allowedSteps }),
      ...(settingRanges.length > 0 && { settingRanges }),
      span: spanOf(node),
    };
    this.reportUnusedSettings(firstUse);
    const code = specialize(protocol.code, product, parts, mapped, declaration.documentation);
    // The protocol is the prototype, so that its lazy scopes stay lazy.
    const own = { code, declaration, product: { protocol, settings: this.settings, roles: this.roles } };
    return Object.setPrototypeOf(own, protocol);
  }

  /** A setting that nothing reads would let users believe that their value has been checked. */
  private reportUnusedSettings(firstUse: number): void {
    const { context, node } = this;
    if (context.findings.some(({ severity, span }) => severity === 'error' && contains(spanOf(node), span))) return;
    const used = new Set(context.uses.slice(firstUse).map(({ declaration }) => declaration));
    for (const { name, declaration } of this.settings) {
      if (!declaration || used.has(declaration)) continue;
      const message = `setting \`${name}\` has no effect, because \`${node.name}\` never uses it`;
      const help = `Pass it to \`${this.runs.protocol}\` in the \`runs\` line, check it with \`requires\`, or remove it.`;
      context.report({ code: 'DS1050', severity: 'warning', span: declaration.nameSpan, message, help });
    }
  }

  private pure(setting: 'constant' | 'requirement'): Scope {
    return this.scope.child(setting, new Body({ kind: 'nothing', because: 'No message or call is handled here.' }, null, this.declaration));
  }

  private declare(
    declaration: Declaration,
    kind: 'parameter' | 'constant' | 'quorum',
    type: Type,
    name: string = declaration.name,
  ): boolean {
    if (!takeName(this.names, declaration, this.context)) return false;
    this.scope.declare(valueSymbol(declaration, (span) => ({ kind, name, type, span })));
    return true;
  }

  private role(node: ProductRole): Parameter {
    const value = node.nodes ? elaborateExpression(node.nodes, NODES, this.pure('constant'), this.context) : null;
    return this.roleParameter(this.context.declare('role', node, textOf(node), NODES), value);
  }

  private inheritedRoles(): Parameter[] {
    return [...this.protocol.environment.roles.values()].map((declaration) => this.roleParameter(declaration, null));
  }

  private roleParameter(declaration: Declaration, value: Expression | null): Parameter {
    const { name, span, documentation } = declaration;
    if (this.declare(declaration, 'parameter', NODES)) this.roles.set(name, declaration);
    return { name, type: NODES, value, span, documentation, isDerived: true };
  }

  /** Without `on`, each role of the protocol is played by the product's role of the same name. */
  private bindings(): ProductCode['bindings'] {
    const { runs, context } = this;
    const wanted = this.protocol.environment.roles;
    const span = spanOfProperty(runs, 'protocol');
    if (!runs.nodes && runs.roles.length === 0) {
      const own = [...this.roles.keys()];
      if (own.length !== wanted.size || own.some((role) => !wanted.has(role))) {
        const example = wanted.size > 0 ? [...wanted.keys()].map((role) => `${role}: …`).join(', ') : own.join(' + ');
        const message = `\`${this.node.name}\` has different roles from \`${runs.protocol}\`, so this line must say which nodes run it`;
        context.error('DS1050', span, message, { help: `Add \`on ${example}\`.` });
      }
      return [...wanted.keys()].map((role) => ({ role, nodes: { kind: 'parameter', name: role, type: NODES, span } }));
    }
    checkRoles(runs, { roles: wanted }, context);
    const bound = runs.nodes ? [{ role: null, nodes: runs.nodes }] : runs.roles;
    return bound.map(({ role, nodes }) => ({ role, nodes: elaborateExpression(nodes, NODES, this.pure('constant'), context) }));
  }

  private setting(node: Setting): Parameter {
    const { context } = this;
    const type = node.type ? resolveType(node.type, this.scope, context) : ERROR;
    const isRange = node.allowed?.$type === 'Binary' && node.allowed.operator === '..';
    const allowed =
      node.allowed && elaborateExpression(node.allowed, isRange ? rangeOf(type) : listOf(type), this.pure('constant'), context);
    const value = node.value ? elaborateExpression(node.value, type, withSeedIndex(withDelay(this.pure('constant'))), context) : null;
    const declaration = context.declare('parameter', node, textOf(node).replace(/\s+/g, ' '), type);
    context.hover(declaration.nameSpan, type);
    const takesNumbers =
      allowed?.kind === 'list' && allowed.items.some((item) => item.kind === 'literal' && /^-?\d+$/.test(String(item.value)));
    if (this.declare(declaration, 'parameter', type)) {
      this.settings.push({
        name: node.name,
        type,
        required: !value,
        declaration,
        aliases: configurationNames(declaration.documentation),
        takesNumbers: takesNumbers && type.kind === 'String',
        words:
          allowed?.kind === 'list'
            ? allowed.items.flatMap((item) => (item.kind === 'literal' && typeof item.value === 'string' ? item.value : []))
            : [],
      });
    }
    return { name: node.name, type, value, span: spanOf(node), documentation: declaration.documentation, ...(allowed && { allowed }) };
  }

  /** The ends can refer to every setting, because two settings may limit each other. */
  private elaborateRange(node: Setting, type: Type): NonNullable<ProductCode['settingRanges']> {
    const { context } = this;
    const first = node.least ?? node.most;
    if (!first || type === ERROR) return [];
    if (!rangedTypes.has(type.kind)) {
      const message = `\`${node.name}\` has the type ${typeToString(type)}, but \`from\` and \`to\` need an Int, a Real or a Duration`;
      context.error('DS1050', spanOf(first), message, { help: 'Give the valid values with `in`.' });
      return [];
    }
    const [least, most] = [node.least, node.most].map((end) => end && elaborateExpression(end, type, this.pure('constant'), context));
    return [{ name: node.name, ...(least && { least }), ...(most && { most }) }];
  }

  private constants(): ProductParts['constants'] {
    return membersOf(this.node, 'Const')
      .filter(isNamed)
      .map((node) => {
        const { value, type } = elaborateConstant(node, this.pure('constant'), this.context);
        const declaration = this.context.declare('constant', node, `const ${node.name}: ${typeToString(type)}`, type);
        const name = this.nameBeside(this.protocol.code.constants, declaration);
        this.declare(declaration, 'constant', type, name);
        return { name, type, value, span: spanOf(node) };
      });
  }

  /** The product's quorums and requirements can refer to the protocol's quorums. */
  private quorums(): ProductParts['quorums'] {
    const inherited = this.protocol.code.quorums;
    const own = new Set(membersOf(this.node, 'Quorum').map(({ name }) => name));
    for (const { name } of inherited) {
      const declaration = this.protocol.names.get(name);
      if (declaration && !this.names.has(name) && !own.has(name)) this.declare(declaration, 'quorum', QUORUM);
    }
    return membersOf(this.node, 'Quorum')
      .filter(isNamed)
      .map((node) => {
        const value = elaborateQuorum(node, this.pure('constant'), this.context);
        const declaration = this.context.declare('quorum', node, textOf(node).replace(/\s+/g, ' '), QUORUM);
        const name = this.nameBeside(inherited, declaration);
        this.declare(declaration, 'quorum', QUORUM, name);
        return { name, value, span: spanOf(node), nameSpan: declaration.nameSpan };
      });
  }

  /** The name of a declaration in the product's code, which also holds the declarations of its protocol. */
  private nameBeside(inherited: readonly { readonly name: string }[], { name, nameSpan }: Declaration): string {
    if (!inherited.some((each) => each.name === name)) return name;
    if (canBeHidden(this.protocol.declaration, this.context)) return shadowedName(name);
    this.context.error('DS1009', nameSpan, `\`${this.runs.protocol}\` already declares \`${name}\``, { help: 'Choose another name.' });
    return name;
  }

  private mappedArguments(): Map<string, MappedArgument> {
    const { runs, context } = this;
    const parameters = [...this.protocol.environment.parameters.values()];
    const span = spanOfProperty(runs, 'protocol');
    const values = elaborateArguments(parameters, runs.arguments, `protocol \`${runs.protocol}\``, span, this.pure('constant'), context);
    const mapped = new Map<string, MappedArgument>();
    parameters.forEach(({ name }, index) => {
      const value = values?.[index];
      if (value) mapped.set(name, { value, text: context.textOf(value.span).replace(/\s+/g, ' ') });
    });
    return mapped;
  }

  private notes(kind: ProductNote['kind']): ProductNote[] {
    return membersOf(this.node, 'ProductNote').filter((note) => note.kind === kind && note.text !== undefined);
  }

  private gaps(): ProductCode['gaps'] {
    const { context } = this;
    return membersOf(this.node, 'ProductGap').map((node) => {
      const span = spanOfProperty(node, 'product');
      const other = node.product === undefined ? null : this.resolve(node.product, span);
      if (other && !other.product) context.error('DS1050', span, `\`${node.product}\` is a protocol, but \`unless\` needs a product`);
      if (other) context.use(span, other.declaration);
      const condition = node.condition ? elaborateExpression(node.condition, BOOL, this.pure('requirement'), context) : null;
      return { text: node.text ?? '', unless: other?.code.product?.name ?? null, condition };
    });
  }

  private version(): string | null {
    const [first, ...others] = this.notes('version');
    for (const other of others) this.context.error('DS1009', spanOf(other), 'a product can have only one `version`');
    return first?.text ?? null;
  }

  /** `uses store: Etcd` names the product that provides the protocol's `store`. */
  private uses(): ProductCode['uses'] {
    const { context, runs } = this;
    const known = this.protocol.environment.uses;
    return membersOf(this.node, 'Uses')
      .filter(isNamed)
      .flatMap((node) => {
        const span = spanOfProperty(node, 'protocol');
        const provider = this.resolve(node.protocol, span);
        const use = known.get(node.name);
        if (!use) {
          const otherwise = known.size > 0 ? `It uses ${listed([...known.keys()])}.` : 'It uses no other protocol.';
          const advice = didYouMean(nearest(node.name, known.keys()), nameSpanOf(node), otherwise);
          context.error('DS1050', nameSpanOf(node), `\`${runs.protocol}\` has no \`uses ${node.name}\``, advice);
        } else if (provider && use.protocol && provider.product?.protocol !== use.protocol) {
          context.error('DS1050', span, `\`${node.protocol}\` isn't a product that runs \`${use.protocol.code.name}\``);
        }
        return provider?.code.product ? [{ name: node.name, product: provider.code.product.name }] : [];
      });
  }
}
