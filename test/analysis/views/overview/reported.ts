import { readFileSync } from 'node:fs';

export function reported(name: string): string {
  return readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
}
