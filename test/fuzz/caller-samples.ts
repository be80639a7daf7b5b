/** Tiny files with the syntax for goals, callers, the words for faults, and validators that change. */
export const callerSamples: Readonly<Record<string, string>> = {
  'goals on callers': `protocol Echo(order: Int = seed_index) {
  requires liveness available(majority(members), members) and least_links(members, members) >= 1
  operation Put(v: Int): Bool
  on op: Put { reply order > 0 }
}
system Calls {
  zone a, b
  node v[3] in [a, b] (mtbf: 30d, mttr: 1min)
  node app[2] in [a, b]
  faults One { crash any v with (for: 10s) }
  faults Split { partition with (for: 5s) }
  run Echo as echo on v
  workload users on app { call Put(v: 1) to any(v) with (rate: 5/s, timeout: 1s, fails: false) }
  requires downtime(echo) <= 30s under One, Split
  requires availability(users) >= 99% on app[0]
  requires p99(latency(Put)) <= 2s on a under One
  scenario Down under One (duration: 5s) { at 1s crash(any(v), for: 1s)  expect success(users) >= 50% on b }
}
`,
  'words for faults': `system Faults {
  zone a, b
  node web[3] in [a, b] (forwards: true)
  link ring(web)
  domain operator acme = web[0..1]
  faults Gone { outage any operator  cut any link  loss 5% }
  faults Late { slow 1 of web with (factor: 10)  pause 1 of web with (for: 2s)  skew any web with (offset: 1s) }
  faults Mute { omission any web  outage 1 zones }
  traffic web[0] -> web[2] with (rate: 1Mbps)
  service Site { needs any(web)  requires downtime <= 1min under Late }
  scenario All (duration: 5s) { at 1s cut(web[0], web[1])  at 2s loss(5%, for: 1s)  at 3s omission(web[2]) }
}
`,
  'needs of single nodes': `system Signers {
  node validator[2] (forwards: false)
  node signer[3 * validator.size]
  node sentry[2] (forwards: true)
  link validator -- own(signer) + own(sentry)
  link mesh(sentry)
  dependencies of validator { needs majority(own(signer)) }
  faults One { crash any signer }
  service Chain { needs atleast(2, validator), signer[0] }
  accept stops of Chain because "It is a test."
}
`,
  'validators that change': `import CometBFT from "dsys/products"
system Chain {
  node validator[4] (stake: [20, 20, 15, 15])
  domain provider aws = validator[0]
  faults Provider { outage any provider }
  run CometBFT as chain on validator
  change Rotate {
    node fresh
    domain provider azure = fresh
    move validator[3] to fresh
    set stake = weight(validator[0]) + 1 on validator[0]
  }
}
`,
};
