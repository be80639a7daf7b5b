// The repository has no pages for the library, so the manual links the name of a protocol or part to its source.
import { posix } from 'node:path';

/**
 * Points those links in the text of `file` to the built pages instead.
 * @param locate returns the file that has the content of a page such as `docs/library/consensus/raft.md`, if that page exists.
 */
export function linkToLibraryPages(file: string, text: string, locate: (page: string) => string | undefined): string {
  const folder: string = posix.dirname(file);
  return text.replace(/(\[`?([A-Z]\w*)`?\])\((\.\.\/[\w/.-]+)\.dsys\)/g, (link: string, label: string, name: string, source: string) => {
    const target: string | undefined = locate(`docs/${posix.join(folder, source)}.md`);
    return target === undefined ? link : `${label}(${posix.relative(folder, target)}#${name.toLowerCase()})`;
  });
}
