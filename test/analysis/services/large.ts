/**
 * An architecture with five nodes for each service. Every fourth service has a deployment, each needs up to three earlier ones, and
 * every tenth has alternatives. All have both goals.
 */
export function largeArchitecture(services: number, zones = 3): string {
  const names = Array.from({ length: zones }, (_, zone) => `z${zone}`);
  let state = 1;
  const earlier = (than: number): string => {
    state = (state * 48_271) % 2_147_483_647;
    return `S${state % than}`;
  };
  const blocks = Array.from({ length: services }, (_, at) => {
    const placement = Array.from({ length: Math.min(zones, 5) }, (_, node) => names[(at + node) % zones]);
    const others = at < 5 ? [] : [earlier(at), earlier(at), ...(at % 10 === 0 ? [`atleast(1, [${earlier(at)}, ${earlier(at)}])`] : [])];
    return [
      `  node n${at}[5] in [${placement.join(', ')}] (mtbf: 90d, mttr: 1h)`,
      ...(at % 4 === 0 ? [`  run Etcd as d${at} on n${at}`] : []),
      `  service S${at} {`,
      `    needs ${[at % 4 === 0 ? `d${at}` : `atleast(2, n${at})`, ...others].join(', ')}`,
      '    requires availability >= 99.9%',
      '    requires downtime <= 1min',
      '  }',
    ].join('\n');
  });
  return `import Etcd from "dsys/products"

system Large {
  zone ${names.join(', ')} (mtbf: 365d, mttr: 50min)
  faults ZoneLoss { outage 1 of [${names.join(', ')}] }
  faults Crashes { crash 2 of nodes with (recovers: true) }
${blocks.join('\n')}
}
`;
}
