import { getOrInsert } from '../../base/get-or-insert.ts';
import {
  and,
  apply,
  binders,
  countOf,
  FALSE,
  implies,
  not,
  or,
  quantified,
  same,
  type Term,
  TRUE,
  tokensOf,
  type Variable,
} from './formula.ts';
import { NODE, type SetValue, type Symbolic, scalar, setOf, termOf, type Values } from './values.ts';

/*
 * First-order logic can't count. As in Ivy (Padon et al., OOPSLA 2017; Berkovits et al., CAV 2019), each quorum system
 * becomes a sort whose elements are sets of nodes, and arithmetic decides separately which of these sets must intersect.
 */

/** A set of nodes that never changes, such as a role. */
export interface Universe {
  readonly nodes: SetValue;
  readonly size: Term;
}

export interface Family {
  readonly sort: string;
  /** For a threshold, the family has all sets with at least this many nodes. */
  readonly least?: Term;
  /** Set if only the subsets of these nodes count. */
  readonly within?: Universe;
}

/** A formula that may be assumed if the requirements imply `condition`. It matters only to queries that have all its `sorts`. */
export interface Axiom {
  readonly condition: Term;
  readonly formula: Term;
  readonly sorts: readonly string[];
  /** What the formula implies about the number of nodes. It serves only to detect vacuous proofs, and to choose sizes. */
  readonly sizes?: Term;
}

/** Which nodes take part. Without outsiders, the sort `Node` has only the members. */
export interface Cast {
  readonly hasOutsiders: boolean;
  readonly hasByzantine: boolean;
}

export class Quorums {
  readonly members: Universe;
  private readonly families = new Map<string, Family>();
  private readonly universes = new Map<string, Universe>();
  private readonly tests = new Map<
    string,
    { readonly name: string; readonly variables: readonly Variable[]; readonly body: Term; readonly family: Family }
  >();

  constructor(
    private readonly values: Values,
    readonly cast: Cast,
  ) {
    const { signature, nodes } = values;
    signature.declareFunction('member', ['Node'], 'Bool');
    signature.declareFunction('byz', ['Node'], 'Bool');
    const count = (test: (node: Symbolic) => Term): Term => countOf(nodes?.map(test) ?? []);
    signature.declareFunction('n', [], 'Int', ['(>= n 1)', nodes ? same('n', count(this.isMember)) : TRUE]);
    signature.declareFunction('wiped', [], 'Int', ['(>= wiped 0)']);
    signature.declareFunction('byzantine', [], 'Int', [cast.hasByzantine ? '(>= byzantine 0)' : '(= byzantine 0)']);
    if (nodes) signature.addFact('byz', `(>= byzantine ${count(this.isByzantine)})`);
    this.members = this.universe({ nodes: setOf(NODE, this.isMember), size: 'n' });
  }

  readonly isMember = (node: Symbolic): Term => (this.cast.hasOutsiders ? `(member ${termOf(node)})` : TRUE);
  readonly isByzantine = (node: Symbolic): Term => (this.cast.hasByzantine ? `(byz ${termOf(node)})` : FALSE);
  private readonly isLoyal = (node: Symbolic): Term => not(this.isByzantine(node));
  readonly isHonest = (node: Symbolic): Term => and(this.isMember(node), this.isLoyal(node));

  universe(universe: Universe): Universe {
    return getOrInsert(this.universes, universe.size, () => universe);
  }

  /** A quorum system of which nothing is known but what the requirements say. */
  named(name: string): Family {
    return this.family(name, {});
  }

  threshold(least: Term, within?: Universe): Family {
    // Without outsiders, every set consists of members.
    const universe = within ?? (this.cast.hasOutsiders ? undefined : this.members);
    return this.family(`${least} of ${universe?.size}`, { least, ...(universe && { within: universe }) });
  }

  private family(key: string, shape: Omit<Family, 'sort'>): Family {
    return getOrInsert(this.families, key, () => {
      const sort = `quorum.${this.families.size}`;
      const text = `(declare-sort ${sort} 0)(declare-fun ${sort}.has (Node ${sort}) Bool)(declare-fun ${sort}.is (${sort}) Bool)`;
      this.values.signature.declare([sort, `${sort}.has`, `${sort}.is`], text);
      return { sort, ...shape };
    });
  }

  /** Quantifies over the sets of a family. Among a few nodes, these are enumerated. */
  private quantify(quantifier: 'forall' | 'exists', family: Family, body: (quorum: SetValue) => Term): Term {
    const { signature, nodes } = this.values;
    const guarded = quantifier === 'forall' ? implies : and;
    if (nodes) {
      const cases = Array.from({ length: 2 ** nodes.length }, (_, mask) => {
        const quorum = setOf(NODE, (node) => String(nodes.some(({ term }, at) => (mask >> at) & 1 && term === termOf(node))));
        const isQuorum =
          family.least === undefined ? signature.declareFunction(`${family.sort}.${mask}`, [], 'Bool') : this.met(family, quorum);
        return guarded(and(isQuorum, family.within ? this.isSubset(quorum, family.within.nodes) : TRUE), body(quorum));
      });
      return (quantifier === 'forall' ? and : or)(...cases);
    }
    const variable = { term: signature.fresh('x'), sort: family.sort };
    const quorum = setOf(NODE, (node) => `(${family.sort}.has ${termOf(node)} ${variable.term})`);
    const inner = signature.within([...signature.bound, variable], () => body(quorum));
    // `is` lets a family be empty, which a sort can't be.
    return quantified(quantifier, [variable], guarded(`(${family.sort}.is ${variable.term})`, inner));
  }

  /** The solver wouldn't choose this pattern itself if it has invented the quorum. */
  private isSubset(quorum: SetValue, whole: SetValue): Term {
    if (this.values.nodes) return this.values.over('forall', quorum, whole.has);
    return this.values.binding(NODE, (node, variables) => {
      const body = implies(quorum.has(node), whole.has(node));
      return body === TRUE ? body : `(forall ${binders(variables)} (! ${body} :pattern (${quorum.has(node)})))`;
    });
  }

  /** Whether a set contains a quorum. */
  met(family: Family, set: SetValue): Term {
    const { nodes } = this.values;
    if (!nodes || family.least === undefined) return this.quantify('exists', family, (quorum) => this.isSubset(quorum, set));
    return `(>= ${countOf(nodes.map((node) => and(set.has(node), family.within?.nodes.has(node) ?? TRUE)))} ${family.least})`;
  }

  /** Like `met`, as a predicate of only the variables that it reads. The solver then creates far fewer witnesses. */
  namedTest(family: Family, set: SetValue): Term {
    const { signature, nodes } = this.values;
    const body = this.met(family, set);
    if (nodes) return body;
    const tokens = [...new Set(tokensOf(body))];
    const variables = tokens.flatMap((token) => signature.bound.filter(({ term }) => term === token));
    const numbers = tokens.filter((token) => token.startsWith('x!'));
    const key = `${binders(variables)}${body}`.replace(/x!\d+/g, (token) => `x${numbers.indexOf(token)}`);
    const declare = (): string =>
      signature.declareFunction(
        signature.fresh('met'),
        variables.map(({ sort }) => sort),
        'Bool',
      );
    const { name } = getOrInsert(this.tests, key, () => ({ name: declare(), variables, body, family }));
    return apply(
      name,
      variables.map(({ term }) => term),
    );
  }

  /** The definitions of the named tests among some symbols. Asking one test about some values asks the others of its family too. */
  definitions(symbols: ReadonlySet<string>): Term[] {
    const used = [...this.tests.values()].filter(({ name }) => symbols.has(name));
    const sortsOf = (variables: readonly Variable[]): string => variables.map(({ sort }) => sort).join();
    return used.map(({ name, variables, body, family }) => {
      const terms = variables.map(({ term }) => term);
      const patterns = used
        .filter((each) => each.family === family && sortsOf(each.variables) === sortsOf(variables))
        .map((each) => `:pattern (${apply(each.name, terms)})`);
      const rule = same(apply(name, terms), body);
      return terms.length === 0 ? rule : `(forall ${binders(variables)} (! ${rule} ${patterns.join(' ')}))`;
    });
  }

  /** Any quorums of these families have a node in common that passes the test. With `within`, this is said only of its subsets. */
  private share(families: readonly Family[], test: (node: Symbolic) => Term, within?: Universe, chosen: readonly SetValue[] = []): Term {
    const [family, ...others] = families;
    if (!family) return this.values.quantify('exists', NODE, (node) => and(test(node), ...chosen.map((quorum) => quorum.has(node))));
    return this.quantify('forall', family, (quorum) =>
      implies(this.isInside(family, quorum, within), this.share(others, test, within, [...chosen, quorum])),
    );
  }

  private isInside(family: Family, quorum: SetValue, universe?: Universe): Term {
    return !universe || family.within === universe ? TRUE : this.isSubset(quorum, universe.nodes);
  }

  /**
   * What `requires safety intersect(…)` says. It must not say more than `intersection` in `src/analysis/facts` checks: the shared
   * node needn't be a member, and the check of federated slices ignores the quorums that have only Byzantine nodes.
   */
  intersection(families: readonly Family[]): Axiom {
    const { values, isLoyal } = this;
    const mayBeSlices = this.cast.hasByzantine && families.length === 2 && families.every(({ least }) => least === undefined);
    const [first, second] = families as [Family, Family];
    const overlap = (a: SetValue, b: SetValue): Term => values.over('exists', a, (node) => and(isLoyal(node), b.has(node)));
    const { within } = first;
    if (!within || families.some((family) => family.within !== within)) {
      const formula = mayBeSlices
        ? this.quantify('forall', first, (a) =>
            this.quantify('forall', second, (b) => implies(and(overlap(a, a), overlap(b, b)), overlap(a, b))),
          )
        : this.share(families, isLoyal);
      return { condition: TRUE, formula, sorts: values.nodes ? [] : families.map(({ sort }) => sort) };
    }
    // Thresholds intersect unless each loyal node can be left out of one quorum.
    const leastSizes = families.map(({ least }) => least);
    const intersectWith = (byzantine: Term): Term =>
      or(
        ...leastSizes.map((least) => `(> ${least} ${within.size})`),
        `(> (+ ${leastSizes.join(' ')}) (+ (* ${families.length - 1} ${within.size}) ${byzantine}))`,
      );
    if (!values.nodes)
      return {
        condition: TRUE,
        formula: this.share(families, isLoyal),
        sizes: intersectWith('0'),
        sorts: families.map(({ sort }) => sort),
      };
    const byzantine = countOf(values.nodes.map((node) => and(within.nodes.has(node), this.isByzantine(node))));
    return { condition: TRUE, formula: intersectWith(byzantine), sorts: [] };
  }

  /** What follows from counting. Call it after all code has been translated. A search among a few nodes counts exactly instead. */
  counting(): Axiom[] {
    const { values, isLoyal } = this;
    if (values.nodes) return [];
    const axioms: Axiom[] = [{ condition: '(<= byzantine 0)', formula: values.quantify('forall', NODE, isLoyal), sorts: [] }];
    for (const { nodes, size } of this.universes.values()) {
      const formula = values.over('forall', nodes, (a) => values.over('forall', nodes, (b) => values.equal(a, b)));
      axioms.push({ condition: `(<= ${size} 1)`, formula, sorts: [] });
    }
    const thresholds = [...this.families.values()].filter(({ least }) => least !== undefined);
    for (const [at, family] of thresholds.entries()) {
      const { least, within } = family;
      const add = (condition: Term, formula: Term, other = family): number =>
        axioms.push({ condition, formula, sorts: [family.sort, other.sort] });
      if (within)
        add(
          TRUE,
          this.quantify('forall', family, (quorum) => this.isSubset(quorum, within.nodes)),
        );
      add(`(> ${least} byzantine)`, this.share([family], isLoyal));
      for (const universe of this.universes.values()) {
        const isWhole = (quorum: SetValue): Term =>
          implies(this.isInside(family, quorum, universe), values.over('forall', universe.nodes, quorum.has));
        add(`(>= ${least} ${universe.size})`, this.quantify('forall', family, isWhole));
        for (const other of thresholds.slice(at)) {
          add(`(> (+ ${least} ${other.least}) (+ ${universe.size} byzantine))`, this.share([family, other], isLoyal, universe), other);
        }
      }
    }
    return axioms.filter(({ formula }) => formula !== TRUE);
  }

  /** The member with the lowest index. */
  first(): Symbolic {
    const { values } = this;
    const first = scalar('Node', 'first');
    // Among a few nodes the order is cheap. In a proof, only the code that compares nodes should pay for it.
    const isLeast = values.nodes ? values.over('forall', this.members.nodes, (node) => not(values.less(node, first))) : TRUE;
    values.signature.declareFunction(first.term, [], 'Node', [this.isMember(first), isLeast]);
    values.rank(first.term);
    values.signature.addFact(
      'rank',
      `(forall ((p Node)) (! ${implies(this.isMember(scalar('Node', 'p')), '(<= (rank first) (rank p))')} :pattern ((rank p))))`,
    );
    return first;
  }
}
