/** Injected bugs, all off by default. */
export const bugs = {
  "answer-one-short": {
    mistake: "A write is acknowledged with one replica fewer than its consistency level requires.",
    caughtBy: "cassandra-writes-meet-consistency-level",
  },
  "hints-count-as-copies": {
    mistake: "A hint counts toward every consistency level instead of only ANY.",
    caughtBy: "cassandra-writes-meet-consistency-level",
  },
  "acknowledged-before-the-disk": {
    mistake: "A replica acknowledges a write before it is durable.",
    caughtBy: "cassandra-writes-meet-consistency-level",
  },
  "calls-counted-anew": {
    mistake:
      "A restarted coordinator restarts its request IDs at 1, so late responses are counted for new requests.",
    caughtBy: "cassandra-writes-meet-consistency-level",
  },
  "each-quorum-is-any": {
    mistake: "EACH_QUORUM accepts the required total number of responses from any data centers.",
    caughtBy: "cassandra-writes-meet-consistency-level",
  },
  "last-come-wins": {
    mistake: "A node keeps the write that arrives last, regardless of timestamps.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "first-of-two-wins": {
    mistake: "When two writes have the same timestamp, a node keeps the one that arrived first.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "deletes-leave-nothing": {
    mistake: "A delete removes the row without leaving a tombstone.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "digests-not-compared": {
    mistake: "A read returns the row from one replica without comparing digests.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "repair-not-awaited": {
    mistake: "A read returns before its blocking read repair completes.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "newcomer-misses-writes": {
    mistake: "While a node is joining, writes go only to the old replicas.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "hint-forgotten-when-sent": {
    mistake: "A hint is deleted when it is sent instead of when it is acknowledged.",
    caughtBy: "cassandra-replicas-converge",
  },
  "hint-stamped-anew": {
    mistake: "A hinted write gets the timestamp of its delivery instead of its original timestamp.",
    caughtBy: "acknowledged-writes-survive",
  },
  "dead-for-good": {
    mistake: "A node that was marked down is never marked up again.",
    caughtBy: "cassandra-replicas-converge",
  },
  "trees-without-deletes": {
    mistake: "Merkle trees omit deleted rows, so repair does not propagate deletes.",
    caughtBy: "cassandra-replicas-converge",
  },
  "promise-forgotten-in-a-crash": {
    mistake: "A replica keeps its Paxos promises only in memory and loses them in a crash.",
    caughtBy: "cassandra-promises-are-kept",
  },
  "accepts-below-its-promise": {
    mistake: "A replica accepts a Paxos proposal although it has promised a higher ballot.",
    caughtBy: "cassandra-promises-are-kept",
  },
  "agreed-by-too-few": {
    mistake: "A lightweight transaction proceeds with one replica fewer than a majority.",
    caughtBy: "cassandra-lwts-see-earlier-commits",
  },
  "half-done-left-alone": {
    mistake:
      "A coordinator does not complete a Paxos proposal that replicas accepted from another coordinator.",
    caughtBy: "cassandra-lwts-see-earlier-commits",
  },
  "commit-not-repeated": {
    mistake:
      "A coordinator proceeds without sending the last Paxos commit to replicas that missed it.",
    caughtBy: "cassandra-lwts-see-earlier-commits",
  },
  "promises-not-handed-over": {
    mistake: "A node that takes over a replica's range receives its rows but not its Paxos state.",
    caughtBy: "cassandra-lwts-see-earlier-commits",
  },
  "old-transactions-remembered": {
    mistake: "Replicas keep Paxos state longer than tombstones, which resurrects deleted data.",
    caughtBy: "acknowledged-writes-survive",
  },
  "serial-read-settles-nothing": {
    mistake: "A SERIAL read does not resolve in-progress writes, so they can take effect later.",
    caughtBy: "serial-reads-resolve-timed-out-writes",
  },
  "agreed-write-stamped-by-the-clock": {
    mistake:
      "A lightweight transaction's write is timestamped with the coordinator's clock instead of its ballot.",
    caughtBy: "linearizable",
  },
  "no-duplicate-filter": {
    mistake: "A request that the network duplicates is executed twice.",
    caughtBy: "linearizable",
  },
  "increments-read-the-disk": {
    mistake:
      "A replica increments the counter value on its disk and ignores increments that are still being written.",
    caughtBy: "acknowledged-writes-survive",
  },
  "index-rows-not-compared": {
    mistake:
      "A secondary index query returns a row that matches on one replica although another has a newer version.",
    caughtBy: "no-stale-rows-in-queries",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
