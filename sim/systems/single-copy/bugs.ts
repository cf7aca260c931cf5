/** Injected bugs, all off by default. Each names the check that must catch it. */
export const bugs = {
  "answer-before-the-disk": {
    mistake: "A write is acknowledged before it is on disk.",
    caughtBy: "linearizable",
  },
  "last-write-lost-at-restart": {
    mistake: "A restart drops the last write on the disk.",
    caughtBy: "acknowledged-writes-survive",
  },
  "reads-from-a-late-copy": {
    mistake: "Reads are served from a stale copy of the items that is one write behind.",
    caughtBy: "linearizable",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
