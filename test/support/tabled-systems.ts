/** A healthy system that is large enough for a table of promises, with further lines. */
export const shopWith = (lines = '', imports = ''): string => `import Etcd from "dsys/products"
${imports}
system Store {
  zone a  zone b  zone c
  node web[3] in [a, b, c]
  node left[3] in [a, b, c]
  node middle[3] in [a, b, c]
  node right[3] in [a, b, c]
  run Etcd as db0 on left
  run Etcd as db1 on middle
  run Etcd as db2 on right
  service Shop { needs atleast(1, web), db0, db1, db2 }
  faults Machine { crash 1 of nodes }
  faults Zone { outage any zone }
  ${lines}
}
`;
