/** Injectable bugs for global tables. All are off by default. */

export const globalTableBugs = {
  "last-arrival-wins": {
    mistake:
      "A Region applies every replicated write, even one that is older than its own version of the item.",
    caughtBy: "regions-converge",
  },
  "deleted-item-forgets-its-stamp": {
    mistake:
      "A deleted item does not keep its deletion timestamp, so an older write can bring it back.",
    caughtBy: "regions-converge",
  },
  "stamp-by-the-clock-alone": {
    mistake:
      "A write takes its timestamp from the leader's clock, even if the item it overwrites has a later timestamp.",
    caughtBy: "regions-converge",
  },
  "stamped-without-a-change": {
    mistake:
      "A write that changes nothing, and therefore is not replicated, still updates the item's timestamp.",
    caughtBy: "regions-converge",
  },
  "replication-noted-when-sent": {
    mistake:
      "A replicator checkpoints a batch when it sends the batch, instead of when the batch is acknowledged.",
    caughtBy: "regions-converge",
  },
  "strong-read-of-one-log": {
    mistake:
      "A replica serves strongly consistent reads in its Region from its own log, without contacting other replicas.",
    caughtBy: "linearizable",
  },
  "read-ahead-of-the-old-lease": {
    mistake:
      "A replica returns writes committed by a new leader while the old leader's lease is still valid.",
    caughtBy: "linearizable",
  },
  "witness-reports-stale-position": {
    mistake:
      "A witness reports the log position of an item in its checkpoint, although it applies no later writes to the item.",
    caughtBy: "linearizable",
  },
} as const;
