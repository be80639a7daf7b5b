/* Gives the deployments of any generated system a layer in which all list all. */

const layer = 'protocol AllPeers { connects kept  var kept: Set<Node> = peers  requires liveness n > 0  pauses never }';
const runLine = /^( *)(run .* as (\w+)) on (?!\w+:)(.*)$/gm;

export const hasPlainRun = (text: string) => text.search(runLine) >= 0;

/** `beside` has the same lines as `over`, but no deployment uses its layer. */
export function addLayers(text: string, place: 'over' | 'beside') {
  const write = (_: string, indent: string, head: string, name: string, nodes: string) =>
    `${indent}run AllPeers as ${name}_peers on ${nodes}\n${indent}${head}${place === 'over' ? ` over ${name}_peers` : ''} on ${nodes}`;
  return `${text.replace(runLine, write)}\n${layer}`;
}

/** The same as `over`, with each layer in a copy of a part. */
export function addLayerParts(text: string) {
  const write = (_: string, indent: string, head: string, name: string, nodes: string) =>
    `${indent}part ${name}_layer = Layer(hosts: ${nodes})\n${indent}${head} over ${name}_layer.kept on ${nodes}`;
  return `${text.replace(runLine, write)}\n${layer}\npart Layer(hosts: Set<Node>) { run AllPeers as kept on hosts }`;
}
