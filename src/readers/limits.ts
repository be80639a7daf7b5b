/** Limits on input files. A file that exceeds one gets a clear finding instead of a long wait. */

/** The maximum number of characters in a file, which is four times the size at which editing still feels instant. */
export const maxFileLength = 512 * 1024;
/** The maximum nesting depth of brackets. */
export const maxNesting = 200;
/** The maximum number of findings shown for a file. A final finding says how many were left out. */
export const maxFindings = 1_000;
/** The parser gives up on a file after this many syntax errors. */
export const maxSyntaxErrors = 200;

export const maxMapBytes = 64 * 2 ** 20;
export const mapTooLarge = `it is larger than ${maxMapBytes / 2 ** 20} MiB, which is the limit`;
/** Links count before they are merged. Elements are those of XML, and the objects and lists of JSON, which are all kept in memory. */
export const maxMapSize = { node: 100_000, link: 1_000_000, element: 2_500_000 } as const;
