/** Injectable bugs for TTL. All are off by default. */

export const expiryBugs = {
  "renewed-item-removed": {
    mistake:
      "The TTL scan reads only committed data, so it deletes an item whose expiry is being extended.",
    caughtBy: "only-expired-items-are-removed",
  },
  "expired-item-removed-twice": {
    mistake: "The TTL scan misses a delete in progress and deletes the item again.",
    caughtBy: "only-expired-items-are-removed",
  },
  "long-past-taken-for-expired": {
    mistake:
      "A TTL timestamp more than five years in the past is treated as expired instead of being ignored.",
    caughtBy: "only-expired-items-are-removed",
  },
} as const;
