/**
 * Runs that show a planted bug, written by hand to be as small as they get: what shrinking the run of a campaign is measured
 * against. Each scenario is put into the system of `docs/known-bugs/ID-….bug`.
 */
export const smallestKnown: Readonly<Record<string, string>> = {
  // The primary is cut off with its client, and answers although another one takes over.
  S1: `scenario Small under Rough (duration: 400ms, seed: 1, workloads: none, delays: mean) {
    at 40ms partition([replica[0], client[0]], for: 1s)
    at 50ms call Write(v: 1) from client[0] to replica[0]
    at 360ms call Read() from client[1] to replica[1]
    expect not linearizable(SharedInt)
  }`,
  // One copy is late, and is read.
  S2: `scenario Small under Rough (duration: 70ms, seed: 1, workloads: none, delays: mean) {
    at 0s delay(replica[0], replica[2], by: 19ms, message: Store)
    at 40ms call Write(v: 1) from client[0] to replica[0]
    at 64ms call Read() from client[1] to replica[2]
    expect not linearizable(SharedInt)
  }`,
  // One reader sees a value that is stored at one replica, the next one asks the others.
  S5: `scenario Small (duration: 150ms, seed: 1, workloads: none, delays: mean) {
    at 0s delay(replica[2], replica, by: 1s, message: Store)
    at 0s call Write(v: 1) from client[0] to replica[2]
    at 50ms call Read() from client[1] to replica[2]
    at 100ms call Read() from client[2] to replica[1]
    expect not linearizable(SharedInt)
  }`,
  // The second write starts from an old tag, and is lost behind the first one.
  S7: `scenario Small (duration: 170ms, seed: 1, workloads: none, delays: mean) {
    at 0s delay(replica[2], replica[1], by: 1s, message: Store)
    at 0s call Write(v: 1) from client[0] to replica[2]
    at 50ms call Write(v: 2) from client[1] to replica[1]
    at 100ms call Read() from client[2] to replica[0]
    expect not linearizable(SharedInt)
  }`,
};
