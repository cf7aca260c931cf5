/** Injected bugs, all off by default. */
export const bugs = {
  "answer-before-the-standby": {
    mistake: "A commit is acknowledged before any standby has it, regardless of its commit level.",
    caughtBy: "relational-commits-meet-durability-level",
  },
  "answer-from-memory": {
    mistake:
      "A commit is acknowledged as soon as it is in the in-memory log, before it is flushed.",
    caughtBy: "relational-commits-meet-durability-level",
  },
  "votes-for-less-of-the-log": {
    mistake: "A standby votes for a candidate whose log is behind its own.",
    caughtBy: "relational-synchronous-commits-survive",
  },
  "names-a-lagging-standby": {
    mistake: "Patroni names a standby in the /sync key before that standby has the primary's log.",
    caughtBy: "relational-synchronous-commits-survive",
  },
  "serves-without-its-lock": {
    mistake: "A primary keeps serving after its leader lock has expired.",
    caughtBy: "relational-old-primaries-are-fenced",
  },
  "rows-outlive-a-rewind": {
    mistake:
      "A former primary that rewinds its log still returns rows written by the discarded commits.",
    caughtBy: "relational-servers-converge",
  },
  "half-a-commit-is-replayed": {
    mistake: "A standby applies only the first row change of each commit.",
    caughtBy: "relational-servers-converge",
  },
  "undone-writes-stay": {
    mistake: "The writes of an aborted transaction are not rolled back.",
    caughtBy: "relational-servers-converge",
  },
  "locks-end-with-the-statement": {
    mistake: "Locks are released after each statement instead of at commit.",
    caughtBy: "transactions-serializable",
  },
  "reads-take-no-locks": {
    mistake: "Serializable reads in MySQL take no locks.",
    caughtBy: "transactions-serializable",
  },
  "writes-over-changes": {
    mistake: "A transaction overwrites a row that changed after its snapshot.",
    caughtBy: "transactions-serializable",
  },
  "a-snapshot-for-each-statement": {
    mistake: "Each statement in a transaction takes a new snapshot.",
    caughtBy: "transactions-serializable",
  },
  "reads-what-is-not-committed": {
    mistake: "Reads return uncommitted data from other transactions.",
    caughtBy: "transactions-serializable",
  },
  "forgets-who-read-what": {
    mistake: "PostgreSQL does not track which rows a serializable transaction has read.",
    caughtBy: "transactions-serializable",
  },
  "indexes-miss-commits": {
    mistake: "A commit updates rows but not their index entries on the primary.",
    caughtBy: "relational-indexes-never-lag",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
