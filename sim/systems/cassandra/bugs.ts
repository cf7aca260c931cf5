/** Injected bugs, all off by default. Each names the check that must catch it. */
export const bugs = {
  "answer-one-short": {
    mistake: "A write is answered when one replica less than its level asks for has it.",
    caughtBy: "cassandra-writes-reach-their-level",
  },
  "hints-count-as-copies": {
    mistake: "A hint counts towards every level, and not towards ANY alone.",
    caughtBy: "cassandra-writes-reach-their-level",
  },
  "acknowledged-before-the-disk": {
    mistake: "A replica says that it has a write before the write is on its disk.",
    caughtBy: "cassandra-writes-reach-their-level",
  },
  "calls-counted-anew": {
    mistake:
      "A restarted coordinator numbers its calls from 1 again, and late answers count for new ones.",
    caughtBy: "cassandra-writes-reach-their-level",
  },
  "each-quorum-is-any": {
    mistake: "EACH_QUORUM is content with as many answers, whatever data centres they come from.",
    caughtBy: "cassandra-writes-reach-their-level",
  },
  "last-come-wins": {
    mistake: "A node keeps the write that reaches it last, whatever the timestamps say.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "first-of-two-wins": {
    mistake: "Of two writes with one timestamp a node keeps the one that reached it first.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "deletes-leave-nothing": {
    mistake: "A delete removes the row and leaves no tombstone.",
    caughtBy: "cassandra-latest-write-wins",
  },
  "digests-not-compared": {
    mistake: "A read is answered with the one row that it got, whatever the digests say.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "repair-not-awaited": {
    mistake: "A read is answered before the replicas that lacked something have it.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "newcomer-misses-writes": {
    mistake: "While a node joins, writes go to the old replicas alone.",
    caughtBy: "cassandra-reads-see-acknowledged",
  },
  "hint-forgotten-when-sent": {
    mistake: "A write kept for another node is deleted when it is sent, not when it has arrived.",
    caughtBy: "cassandra-replicas-converge",
  },
  "hint-stamped-anew": {
    mistake: "A write that was kept for another node gets the timestamp of its delivery.",
    caughtBy: "acknowledged-writes-survive",
  },
  "dead-for-good": {
    mistake: "A node that was taken for dead is never taken for alive again.",
    caughtBy: "cassandra-replicas-converge",
  },
  "trees-without-deletes": {
    mistake: "Merkle trees leave out deleted rows, so that repairs do not spread deletes.",
    caughtBy: "cassandra-replicas-converge",
  },
  "promise-forgotten-in-a-crash": {
    mistake: "A replica keeps its promises to coordinators of lightweight transactions in memory.",
    caughtBy: "cassandra-promises-are-kept",
  },
  "accepts-below-its-promise": {
    mistake: "A replica accepts a proposal though it has promised to obey a later ballot.",
    caughtBy: "cassandra-promises-are-kept",
  },
  "agreed-by-too-few": {
    mistake: "A lightweight transaction is content with one replica less than a majority.",
    caughtBy: "cassandra-agreed-writes-are-seen",
  },
  "half-done-left-alone": {
    mistake: "A coordinator does not finish what replicas have accepted from another one.",
    caughtBy: "cassandra-agreed-writes-are-seen",
  },
  "commit-not-repeated": {
    mistake:
      "A coordinator does not bring replicas up to the last lightweight transaction before it goes on.",
    caughtBy: "cassandra-agreed-writes-are-seen",
  },
  "promises-not-handed-over": {
    mistake: "Whoever takes a replica's place gets its rows, and not its part in Paxos.",
    caughtBy: "cassandra-agreed-writes-are-seen",
  },
  "old-transactions-remembered": {
    mistake:
      "Replicas remember lightweight transactions for longer than deletes, and show again what was deleted.",
    caughtBy: "acknowledged-writes-survive",
  },
  "serial-read-settles-nothing": {
    mistake:
      "A read at SERIAL leaves writes under way as they are, so that they may take effect later.",
    caughtBy: "serial-reads-settle",
  },
  "agreed-write-stamped-by-the-clock": {
    mistake: "What was agreed on is stamped by the coordinator's clock, and not by its ballot.",
    caughtBy: "linearizable",
  },
  "no-duplicate-filter": {
    mistake: "A request that the network duplicates is executed twice.",
    caughtBy: "linearizable",
  },
  "increments-read-the-disk": {
    mistake:
      "A replica adds to what it has on disk of a counter, and not to what is on its way there.",
    caughtBy: "acknowledged-writes-survive",
  },
  "index-rows-not-compared": {
    mistake:
      "A query by an index shows what matches on one replica, though another one has something newer.",
    caughtBy: "no-stale-rows-in-queries",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
