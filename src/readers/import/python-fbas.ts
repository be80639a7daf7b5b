import type { Json } from './json.ts';
import type { ImportedQuorumSet } from './network.ts';
import { combined, maxDepth } from './quorum-sets.ts';

/** The most validators and inner sets that a quorum set may contain after its references are expanded. */
const maxExpandedSize = 100_000;

/** The quorum sets of a python-fbas file, by id: `{"id": {"threshold": 2, "members": ["validator", "id of another set"]}, …}`. */
export class NamedQuorumSets {
  private readonly sets: ReadonlyMap<string, Json>;
  private readonly read = new Map<string, { readonly needs: ImportedQuorumSet | null; readonly size: number }>();

  constructor(private readonly json: Json) {
    this.sets = new Map(json.entries());
  }

  /** Returns null for the placeholder of a quorum set that the crawler hasn't seen. */
  needsOf(id: string): ImportedQuorumSet | null {
    return this.find(id, 1).needs;
  }

  private find(id: string, depth: number): { readonly needs: ImportedQuorumSet | null; readonly size: number } {
    const known = this.read.get(id);
    if (known) return known;
    const set = this.sets.get(id) ?? this.json.fail(`has no set ${JSON.stringify(id.slice(0, 40))}`);
    if (depth > maxDepth) set.fail(`is nested deeper than ${maxDepth} levels`);
    const members = set
      .field('members')
      .list()
      .map((member) => member.string());
    const inner = members.filter((member) => this.sets.has(member)).map((member) => this.find(member, depth + 1));
    const size = members.length + inner.reduce((sum, each) => sum + each.size, 0);
    if (size > maxExpandedSize) set.fail(`stands for more than ${maxExpandedSize} validators and sets`);
    const validators = members.filter((member) => !this.sets.has(member));
    const found = {
      needs: combined(
        set.field('threshold'),
        validators,
        inner.map(({ needs }) => needs),
      ),
      size,
    };
    this.read.set(id, found);
    return found;
  }
}
