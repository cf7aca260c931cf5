/** Injected bugs in admission control. They are part of the table in `../bugs.ts`. */
export const admissionBugs = {
  "spent-tokens-given-back": {
    mistake: "Global admission control treats all tokens that a router held as unspent.",
    caughtBy: "tables-within-capacity",
  },
  "bucket-full-after-restart": {
    mistake: "A restarted global admission control server gives every table a full token bucket.",
    caughtBy: "tables-within-capacity",
  },
  "gac-ignores-other-routers": {
    mistake: "Global admission control grants each router the table's entire capacity.",
    caughtBy: "tables-within-capacity",
  },
  "debt-forgotten": {
    mistake: "A read that is larger than estimated is not charged for the difference.",
    caughtBy: "partitions-within-limits",
  },
  "burst-without-node-check": {
    mistake: "A partition bursts although its storage node has no spare capacity.",
    caughtBy: "bursts-use-spare-capacity",
  },
  "rates-of-the-beginning-after-a-restart": {
    mistake:
      "A restarted global admission control server uses the table's initial capacity until the control plane repeats its updates.",
    caughtBy: "tables-within-capacity",
  },
  "split-keeps-the-whole-share": {
    mistake:
      "With static allocation, both halves of a split partition keep the parent's full share.",
    caughtBy: "partition-allocations-fit-table",
  },
  "boost-never-lowered": {
    mistake:
      "Adaptive capacity never lowers a boost, even when the table exceeds its provisioned total.",
    caughtBy: "adaptive-capacity-boosts-end",
  },
  "reads-charged-to-writes": {
    mistake: "A partition's reads are charged to its write token bucket.",
    caughtBy: "throttled-only-at-the-limit",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type AdmissionBug = keyof typeof admissionBugs;
