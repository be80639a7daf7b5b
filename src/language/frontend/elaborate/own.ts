import { ownWord } from '../../model/builtins/services.ts';
import { signaturePattern } from '../../model/builtins/signature.ts';
import type * as ast from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import { NODES } from '../types/type.ts';
import { errorExpression, wordDeclaration } from './context.ts';
import type { NamedSymbol, Scope } from './scope.ts';
import { checkArgument, orderArguments } from './signature.ts';

/** It suits no setting as a whole, so completion offers it by itself. */
export function createOwnSymbol(): NamedSymbol {
  return {
    name: 'own',
    declaration: wordDeclaration('own', ownWord),
    callable: true,
    isBuiltin: true,
    settings: new Set(),
    use({ node, span: nameSpan, expected, scope, context }) {
      const span = spanOf(node);
      if (!node.arguments) return context.invalid('DS1013', span, 'function `own` is not called', { help: 'write `own(GROUP)`' });
      if (!hasOwner(node, scope)) {
        const message = '`own` can be used only in the `dependencies of` a node group, or on the right of a `link`';
        context.error('DS1014', nameSpan, message, {
          why: 'It deals nodes out to the nodes of that group, or to those on the left of the link.',
          help: `Write \`${ownWord.example}\` or \`link validator -- own(sentry)\`.`,
        });
        return errorExpression(span);
      }
      const nodes = orderArguments('own', signaturePattern(ownWord.signature), node.arguments, span, context);
      if (!nodes) return errorExpression(span);
      return { kind: 'own', value: checkArgument({ nodes, expected, scope, context, span }, 0, NODES), type: NODES, span };
    },
  };
}

interface Part {
  readonly $type: string;
  readonly $container?: Part;
}

function hasOwner(part: Part, scope: Scope): boolean {
  const { $container: around } = part;
  if (around === undefined) return false;
  if (around.$type === 'Link') return (around as ast.Link).to === part;
  if (around.$type !== 'Dependencies') return hasOwner(around, scope);
  const { target, $container: system } = around as ast.Dependencies;
  const isNamed = (member: ast.SystemMember): boolean => member.$type === 'Run' && member.name === target;
  return !system.members.some(isNamed) && scope.find(target)?.declaration.kind === 'group';
}
