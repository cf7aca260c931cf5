/** Injected bugs in partition splitting. They are part of the table in `../bugs.ts`. */
export const splitBugs = {
  "parent-serves-moved-keys": {
    mistake: "After a split, the parent partition keeps serving the keys that moved to the child.",
    caughtBy: "keys-have-one-owner",
  },
  "split-without-committing": {
    mistake:
      "A leader splits its B-tree when it logs the split, before the earlier log records are applied.",
    caughtBy: "linearizable",
  },
  "child-forgets-writes-during-split": {
    mistake:
      "A leader keeps accepting writes to keys that are moving to the child after it has logged the split.",
    caughtBy: "linearizable",
  },
  "copy-goes-past-a-split": {
    mistake:
      "A replica that skips a split by installing a snapshot does not host the child partition.",
    caughtBy: "replication-groups-cover-all-keys",
  },
  "split-in-the-middle-of-the-range": {
    mistake:
      "A split for throughput divides the key range in the middle instead of according to the traffic.",
    caughtBy: "splits-raise-throughput",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;
