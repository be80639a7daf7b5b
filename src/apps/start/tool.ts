/** The threads of a tool, by the names that `scripts/build.mjs` gives their entry points. They must be imported on demand. */
export type ToolThreads = Readonly<Record<string, () => Promise<unknown>>>;
