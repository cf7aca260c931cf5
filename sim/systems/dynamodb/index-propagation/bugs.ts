/** Injectable bugs for secondary indexes. All are off by default. */

export const indexBugs = {
  "removed-entry-comes-back": {
    mistake:
      "An index applies every change it receives, even one that is older than its current entry.",
    caughtBy: "indexes-converge",
  },
  "old-entry-stays": {
    mistake: "When an item's index key changes, the entry under the old key is not removed.",
    caughtBy: "indexes-converge",
  },
  "index-shows-uncommitted": {
    mistake: "The leader sends logged writes to indexes before they are committed.",
    caughtBy: "gsi-entries-match-writes",
  },
  "index-followed-when-sent": {
    mistake:
      "A change is marked as propagated when it is sent, instead of when the index acknowledges it.",
    caughtBy: "indexes-converge",
  },
  "index-followed-from-the-end": {
    mistake:
      "A new leader propagates only new writes and skips those that the previous leader had not yet propagated.",
    caughtBy: "indexes-converge",
  },
  "index-queue-not-counted": {
    mistake: "Writes are accepted no matter how long the queue to a GSI grows.",
    caughtBy: "index-backlog-bounded",
  },
  "sparse-items-in-the-index": {
    mistake: "An item that lacks the index key attribute still gets an index entry.",
    caughtBy: "gsi-entries-match-writes",
  },
  "backfill-forgets-what-it-had": {
    mistake: "Backfilled index entries do not record which write they came from.",
    caughtBy: "indexes-converge",
  },
  "collection-grows-on": {
    mistake: "A table with LSIs accepts writes that grow an item collection beyond its size limit.",
    caughtBy: "item-collections-within-size-limit",
  },
  "split-inside-a-collection": {
    mistake: "A partition with LSIs is split between two items that have the same partition key.",
    caughtBy: "item-collections-are-never-split",
  },
  "index-waits-for-all-replicas": {
    mistake: "The leader sends a committed change to a GSI only after every replica has stored it.",
    caughtBy: "progress-during-faults",
  },
  "index-retries-same-router": {
    mistake: "The leader retries a GSI write at the request router that did not respond.",
    caughtBy: "progress-during-faults",
  },
} as const;
