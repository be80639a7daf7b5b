import { getOrInsert } from '../../../base/get-or-insert.ts';
import { below, type Field, type Labels, type Path, type Resource } from './documents.ts';
import { entriesOf, itemsOf, textOf } from './values.ts';

/*
 * A path in `library/operators.json` has `/` between its keys, and `~` for a slash inside a key. It starts at the current item, or with `/`
 * at the resource, or with `@/` at the parent resource; `..` goes up, and `*` stands for all items of a list. A condition is `PATH`,
 * `PATH=VALUE|VALUE`, either with `!` in front, or several of these with ` or ` between them. In a template, `{PATH}` is the value at that
 * path, and `{}` the resource's name.
 */

/** The paths that have been read in each resource, with everything below them. */
export type Reads = Map<Resource, Set<string>>;

/** The value of a label whose template needs a missing field. No valid selector can name it. */
const unknownValue = '(unknown)';

/** A position in a resource, from which paths are resolved. It records what it reads. */
export class Cursor {
  constructor(
    readonly resource: Resource,
    readonly parent: Resource | undefined,
    private readonly reads: Reads,
    readonly path: Path = [],
  ) {}

  resolve(path: string): readonly [Resource | undefined, Path] {
    const keys: (string | number)[] = /^[/@]/.test(path) ? [] : [...this.path];
    for (const key of path.replace(/^@?\//, '').split('/')) {
      if (key === '..') keys.pop();
      else if (key !== '') keys.push(key.replaceAll('~', '/'));
    }
    return [path.startsWith('@') ? this.parent : this.resource, keys];
  }

  /** A field of which only some parts will be read. */
  peek(path: string): Field | null {
    const [resource, keys] = this.resolve(path);
    return resource && (resource.get(...keys) ?? null) !== null ? below(resource, ...keys) : null;
  }

  field(path: string): Field | null {
    const [resource, keys] = this.resolve(path);
    if (resource) getOrInsert(this.reads, resource, () => new Set()).add(keys.join('/'));
    return this.peek(path);
  }

  fields(paths: readonly string[] = []): readonly Field[] {
    return paths
      .flatMap((path) => (path.includes('*') ? this.each(path).map((item) => item.field('')) : [this.field(path)]))
      .filter((field) => field !== null);
  }

  each(pattern: string): readonly Cursor[] {
    const [first = '', ...rest] = pattern.split('/*');
    const [, keys] = this.resolve(first);
    const value = this.resource.get(...keys);
    if (rest.length === 0) return value === undefined || value === null ? [] : [new Cursor(this.resource, this.parent, this.reads, keys)];
    const inner = rest.join('/*').replace(/^\//, '');
    return itemsOf(value).flatMap((_, index) => new Cursor(this.resource, this.parent, this.reads, [...keys, index]).each(inner));
  }

  /** Evaluates all conditions, so that all count as read. A mapping's own fields don't. */
  holds(conditions: readonly string[] = []): boolean {
    const isMet = (condition: string): boolean => {
      const [path = '', wanted] = condition.replace(/^!/, '').split('=');
      const whole = this.peek(path);
      const texts = (whole && entriesOf(whole.get()).length > 0 ? [whole] : this.fields([path])).map((field) => {
        const value = field.get();
        if (typeof value !== 'object') return wanted === undefined && !value ? '' : textOf(value).toLowerCase();
        return Array.isArray(value) || entriesOf(value).length > 0 ? 'set' : '{}';
      });
      const matches = (text: string): boolean => wanted?.toLowerCase().split('|').includes(text) ?? (text !== '' && text !== '{}');
      return texts.some(matches) !== condition.startsWith('!');
    };
    return !conditions.map((condition) => condition.split(' or ').map(isMet).includes(true)).includes(false);
  }

  text(template: string): string {
    return template.replace(/\{(.*?)\}/g, (_, path: string) => {
      const value = path === '' ? this.resource.name : this.field(path)?.get();
      return Array.isArray(value) ? value.map(textOf).join() : textOf(value);
    });
  }

  labels(templates: Labels = {}): Labels {
    const isComplete = (template: string): boolean => (template.match(/\{.*?\}/g) ?? []).every((field) => this.text(field) !== '');
    return Object.fromEntries(
      Object.entries(templates).map(([key, template]) => [key, isComplete(template) ? this.text(template) : unknownValue]),
    );
  }
}
