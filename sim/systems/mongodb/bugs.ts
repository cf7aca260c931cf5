/** Injected bugs, all off by default. */
export const bugs = {
  "majority-counts-one-short": {
    mistake: "A write counts as majority-committed when it is on one member fewer than a majority.",
    caughtBy: "mongodb-writes-meet-write-concern",
  },
  "tells-before-the-disk-has-it": {
    mistake: "A member reports that it has a write before the write is in its on-disk journal.",
    caughtBy: "mongodb-writes-meet-write-concern",
  },
  "votes-twice": {
    mistake:
      "A member grants its vote to any candidate, even if it has already voted in that term.",
    caughtBy: "mongodb-one-primary-per-term",
  },
  "votes-for-who-is-behind": {
    mistake: "A member votes for a candidate whose oplog is behind its own.",
    caughtBy: "mongodb-majority-writes-survive",
  },
  "priority-0-stands": {
    mistake: "A member with priority 0 starts elections like any other member.",
    caughtBy: "mongodb-priority-0-never-leads",
  },
  "never-steps-down": {
    mistake: "A primary that cannot reach a majority does not step down.",
    caughtBy: "mongodb-isolated-primaries-step-down",
  },
  "rolls-back-too-far": {
    mistake: "A rollback also removes the last common oplog entry.",
    caughtBy: "mongodb-majority-writes-survive",
  },
  "documents-survive-rollback": {
    mistake: "A rollback truncates the oplog but does not revert the documents.",
    caughtBy: "mongodb-members-converge",
  },
  "majority-reads-show-the-newest": {
    mistake:
      "A read with read concern majority returns writes that are not yet majority-committed.",
    caughtBy: "mongodb-responses-match-oplog",
  },
  "no-proof-of-being-primary": {
    mistake: "A linearizable read returns without first committing a no-op write to a majority.",
    caughtBy: "linearizable",
  },
  "conditions-see-what-is-committed": {
    mistake:
      "A write's condition is checked against the majority-committed document instead of the newest one.",
    caughtBy: "linearizable",
  },
  "no-duplicate-filter": {
    mistake: "A request that the network delivers twice is executed twice.",
    caughtBy: "linearizable",
  },
  "transactions-overwrite-what-is-newer": {
    mistake: "A transaction overwrites a document that has changed since the transaction began.",
    caughtBy: "transactions-serializable",
  },
  "retried-transactions-run-twice": {
    mistake: "A transaction that is retried with the same session transaction number runs again.",
    caughtBy: "linearizable",
  },
  "retried-writes-run-twice": {
    mistake: "A primary executes a retryable write again although its session has a record of it.",
    caughtBy: "mongodb-writes-apply-once",
  },
  "old-maps-are-good-enough": {
    mistake: "A shard serves requests that were routed with a stale cluster map.",
    caughtBy: "linearizable",
  },
  "moves-without-the-last-changes": {
    mistake:
      "A range is handed to another shard before that shard has the last changes to its documents.",
    caughtBy: "linearizable",
  },
  "sessions-do-not-wait": {
    mistake:
      "A secondary serves a read even though it is behind what the session has already seen.",
    caughtBy: "eventual-reads-are-monotonic",
  },
  "dry-run-waits-for-all-votes": {
    mistake: "A dry-run election needs the vote of every member instead of a majority.",
    caughtBy: "progress-during-faults",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
