const formats = {
  txt: 'edges',
  edges: 'edges',
  edgelist: 'edges',
  csv: 'csv',
  tsv: 'csv',
  graphml: 'graphml',
  xml: 'graphml',
  gml: 'gml',
  dot: 'dot',
  gv: 'dot',
  json: 'json',
  'clab.yml': 'containerlab',
  'clab.yaml': 'containerlab',
} as const;

export type MapFormat = (typeof formats)[keyof typeof formats];

/** They include those of `latencies` and `traffic` files. */
export const mapExtensions: readonly string[] = Object.keys(formats);

export function mapFormatOf(path: string): MapFormat | undefined {
  if (/(^|[/\\])dsys\.json$/.test(path)) return undefined;
  return Object.entries(formats).find(([extension]) => path.toLowerCase().endsWith(`.${extension}`))?.[1];
}

/** Whether a specification could name this file as a map or as a table. */
export const isDataFile = (path: string): boolean => mapFormatOf(path) !== undefined;
