/**
 * Injected bugs in replica repair, archiving and scrubbing. They are part of the table in
 * `../bugs.ts`.
 */
export const healingBugs = {
  "log-replica-counts-before-it-has-the-log": {
    mistake:
      "A leader counts a log replica toward the quorum as soon as it has sent the missing records, before they are acknowledged.",
    caughtBy: "acknowledged-is-durable",
  },
  "removed-replica-still-counts": {
    mistake: "A leader still counts a removed replica toward the write quorum.",
    caughtBy: "acknowledged-is-durable",
  },
  "half-of-an-even-group-is-a-majority": {
    mistake:
      "A leader treats two of four replicas as a quorum while its group temporarily has an extra member.",
    caughtBy: "acknowledged-is-durable",
  },
  "two-changes-at-once": {
    mistake: "A leader starts another membership change before the previous one is committed.",
    caughtBy: "one-membership-change-at-a-time",
  },
  "copy-without-the-tail": {
    mistake:
      "A replica built from a snapshot misses the writes made while the snapshot was being transferred.",
    caughtBy: "replicas-converge",
  },
  "follower-applies-wrong-value": {
    mistake: "A follower occasionally applies a value that differs from the log record.",
    caughtBy: "replicas-converge",
  },
  "archive-without-checking": {
    mistake:
      "An archiving agent resumes from its own last position and ignores what other replicas have archived since.",
    caughtBy: "log-archive-is-complete",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;
