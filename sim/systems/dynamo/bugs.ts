/** Injected bugs, all off by default. */
export const bugs = {
  "answer-before-the-copies": {
    mistake: "A write is acknowledged when it is durable only on the coordinator.",
    caughtBy: "dynamo-writes-reach-w-disks",
  },
  "ancestors-kept": {
    mistake: "Ancestor versions are kept as siblings of their descendants.",
    caughtBy: "dynamo-siblings-are-concurrent",
  },
  "hint-forgotten-when-sent": {
    mistake: "A hinted replica is deleted when it is sent instead of when it is acknowledged.",
    caughtBy: "dynamo-acknowledged-versions-survive",
  },
  "old-name-after-a-wipe": {
    mistake:
      "A node that lost its disk restarts its version counter at 1 under its old vector clock name.",
    caughtBy: "acknowledged-writes-survive",
  },
  "stored-before-the-disk": {
    mistake: "A node acknowledges a version before it is durable.",
    caughtBy: "dynamo-writes-reach-w-disks",
  },
  "count-starts-again": {
    mistake: "A node restarts its version counter at 1 after a crash.",
    caughtBy: "dynamo-version-ids-are-unique",
  },
  "context-ignored": {
    mistake:
      "A new version ignores the client's read context, so it descends from no earlier version.",
    caughtBy: "dynamo-vector-clocks-match-context",
  },
  "context-widened": {
    mistake:
      "A new version descends from all of the coordinator's versions, including those that the client never read.",
    caughtBy: "dynamo-vector-clocks-match-context",
  },
  "latest-sibling-kept": {
    mistake:
      "Only the latest of several concurrent versions is kept, although the client should reconcile them.",
    caughtBy: "dynamo-acknowledged-versions-survive",
  },
  "deletes-leave-nothing": {
    mistake: "A delete removes the key immediately without leaving a tombstone version.",
    caughtBy: "acknowledged-writes-survive",
  },
  "hints-forgotten-in-a-crash": {
    mistake: "A node does not recover its hinted replicas after a crash.",
    caughtBy: "dynamo-acknowledged-versions-survive",
  },
  "one-answer-is-enough": {
    mistake: "A read returns after the first response, regardless of R.",
    caughtBy: "no-stale-reads",
  },
  "half-of-the-tree": {
    mistake: "Anti-entropy follows only the left branch where two Merkle trees differ.",
    caughtBy: "dynamo-replicas-converge",
  },
  "gossip-taken-as-told": {
    mistake: "Gossip replaces a node's view of the ring instead of being merged into it.",
    caughtBy: "dynamo-ring-membership-converges",
  },
  "write-waits-for-all-replicas": {
    mistake: "A write waits for N acknowledgments, regardless of W.",
    caughtBy: "progress-during-faults",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
