/** Injected bugs, all off by default. */
export const bugs = {
  "serve-without-lease": {
    mistake: "A storage server keeps serving after its lease has expired.",
    caughtBy: "metadata-serving-requires-a-lease",
  },
  "lease-from-receipt": {
    mistake:
      "A storage server starts its lease when the response arrives, instead of when it sent the request.",
    caughtBy: "metadata-leases-within-grants",
  },
  "full-list-to-the-lagging": {
    mistake:
      "A server that did not acknowledge its last push is sent the entire membership list at once.",
    caughtBy: "metadata-work-is-constant",
  },
} as const satisfies Record<string, { mistake: string; caughtBy: string }>;

export type Bug = keyof typeof bugs;
