/** Whether a node is up. A crash always resets its `var` variables; two of the statuses say that it lost durable state as well. */
export enum NodeStatus {
  up,
  crashed,
  lostUnsynced,
  lostDisk,
  /** The node runs no handlers and can send any message of `ByzantineMessages`. A node that follows a written adversary is `up`. */
  byzantine,
}
