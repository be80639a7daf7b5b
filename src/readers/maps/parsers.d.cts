export function xmlParser(): typeof import('@rgrove/parse-xml');
export function yamlParser(): typeof import('yaml');
