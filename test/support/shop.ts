/** A shop with one mistake: two of the three members of etcd are in one zone. */
export const shop = `import Etcd, Postgres from "dsys/products"

system Shop {
  zone a, b, c
  node api[6]  in [a, b, c]
  node pg[2]   in [a, b]
  node etcd[3] in [a, a, b]
  faults ZoneLoss { outage any zone }

  run Etcd on etcd
  run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: etcd
  service Checkout { needs atleast(3, api), db }
}
`;
