/** Injected bugs, all off by default. */
export const bugs = {
  "expects-whatever-is-there": {
    mistake:
      "After a failed compare-and-set, a DNS enactor retries against the current plan without checking whether that plan is newer than its own.",
    caughtBy: "dns-plans-apply-in-order",
  },
  "age-from-the-newest-plan": {
    mistake:
      "Cleanup measures a DNS plan's age from the newest plan instead of the one just applied.",
    caughtBy: "active-plan-exists",
  },
  "references-read-too-early": {
    mistake:
      "Cleanup checks which DNS plans are still referenced when it lists them instead of when it deletes them.",
    caughtBy: "active-plan-exists",
  },
  "empty-answer-kept-for-ever": {
    mistake:
      "A connection pool caches an empty DNS response forever and never resolves the endpoint again.",
    caughtBy: "dns-clients-recover",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
