import { readFileSync } from 'node:fs';
import service from '../../../examples/checkout.dsys' with { type: 'text' };
import etcd from '../../../examples/etcd-cluster.dsys' with { type: 'text' };
import protocol from '../../../examples/own-protocol.dsys' with { type: 'text' };
import redis from '../../../examples/redis-sentinel.dsys' with { type: 'text' };
import { productPaths } from '../../language/frontend/library.ts';
import { namesIn } from '../../language/frontend/library-names.ts';
import { nodeLibrary } from '../../language/frontend/node-library.ts';
import { readProductComment, starterFile } from '../../language/frontend/product-comment.ts';
import { shippedFile } from '../api/files.ts';
import { installed } from '../api/installation.ts';
import chain from './templates/chain.dsys' with { type: 'text' };
import kafka from './templates/kafka.dsys' with { type: 'text' };
import postgres from './templates/postgres.dsys' with { type: 'text' };

export interface Template {
  readonly summary: string;
  readonly text: string;
  /** The command to suggest after `dsys check`, if it isn't `dsys test`. */
  readonly next?: 'analyze' | 'run --program FILE';
}

/** The templates of `dsys init`, which are embedded in the bundle. */
export const templates: Readonly<Record<string, Template>> = {
  etcd: { summary: 'etcd in three zones', text: etcd },
  kafka: { summary: 'Kafka over three racks', text: kafka, next: 'analyze' },
  postgres: { summary: 'two PostgreSQL servers with Patroni, and a witness', text: postgres, next: 'analyze' },
  redis: { summary: 'Redis with Sentinel on three machines', text: redis },
  service: { summary: 'a checkout that needs an API, PostgreSQL and Kafka', text: service, next: 'analyze' },
  chain: { summary: 'validators with sentries and signers, a bridge, and a staging variant', text: chain },
  protocol: { summary: 'a protocol of your own', text: protocol },
};

/** A starting point for each product of the library, by its name in lower case. The text is the example in its comment. */
function productTemplates(): ReadonlyMap<string, Template> {
  const library = nodeLibrary(installed('package.json'));
  const names = productPaths(library).flatMap((path) => namesIn(path, library.read(path) ?? ''));
  return new Map(
    names.flatMap(({ kind, name, documentation }): [string, Template][] => {
      if (kind !== 'product') return [];
      return [[name.toLowerCase(), { summary: `the usual nodes of ${name}`, text: starterFile(readProductComment(name, documentation)) }]];
    }),
  );
}

/** The template with this name, or else the one of the product with this name. Letter case doesn't matter. */
export function templateNamed(name: string): Template | undefined {
  const lower = name.toLowerCase();
  const shipped = shippedFile(`dsys/${lower}`);
  if (shipped) return { summary: 'a system for your own program', text: readFileSync(shipped, 'utf8'), next: 'run --program FILE' };
  return Object.hasOwn(templates, lower) ? templates[lower] : productTemplates().get(lower);
}

/** The names of the products that have no template of their own. */
export function otherProducts(): string[] {
  return [...productTemplates().keys()].filter((name) => !Object.hasOwn(templates, name)).sort();
}
