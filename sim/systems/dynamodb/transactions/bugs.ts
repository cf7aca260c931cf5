/** Injectable bugs for transactions. All are off by default. */
export const transactionBugs = {
  "commit-without-prepare": {
    mistake: "The coordinator commits every item immediately, without a prepare phase.",
    caughtBy: "total-balance-is-constant",
  },
  "answers-before-commit": {
    mistake:
      "The client gets its response when the commit is decided, before the items are written.",
    caughtBy: "linearizable",
  },
  "decides-by-itself": {
    mistake:
      "A coordinator writes its decision to the ledger even if another coordinator has already decided.",
    caughtBy: "transactions-are-atomic",
  },
  "no-recovery": {
    mistake: "Transactions whose coordinator has failed are never recovered.",
    caughtBy: "no-item-is-prepared-forever",
  },
  "placeholder-outlives-cancel": {
    mistake:
      "Canceling a transaction leaves behind the placeholder that it created for a missing item.",
    caughtBy: "no-item-is-prepared-forever",
  },
  "stamp-not-checked": {
    mistake:
      "A transaction can prepare an item even if the item's last write has a later timestamp.",
    caughtBy: "timestamps-increase",
  },
  "delete-stamp-not-checked": {
    mistake:
      "A transaction can prepare a missing item even if the item was deleted at a later timestamp.",
    caughtBy: "timestamps-increase",
  },
  "reads-once": {
    mistake: "A read transaction responds after its first round, without reading the items again.",
    caughtBy: "total-balance-is-constant",
  },
  "readers-leave-no-stamp": {
    mistake:
      "A one-round read transaction does not record its timestamp on the items that it reads.",
    caughtBy: "transactions-serializable",
  },
  "writes-slip-before-readers": {
    mistake: "A single write is ordered before a one-round read transaction that did not see it.",
    caughtBy: "transactions-serializable",
  },
  "split-forgets-transactions": {
    mistake:
      "The child partition of a split forgets which of its items are prepared by transactions.",
    caughtBy: "transactions-are-atomic",
  },
  "waits-with-what-it-found": {
    mistake:
      "An update that waits for a transaction adds to the value that the item had before the transaction.",
    caughtBy: "linearizable",
  },
  "last-to-end-wins": {
    mistake:
      "If several transactions have prepared an item, the last to finish wins instead of the one with the latest timestamp.",
    caughtBy: "timestamps-increase",
  },
  "half-a-transaction-inherited": {
    mistake: "A new leader does not finish a partially logged single-partition transaction.",
    caughtBy: "transactions-are-atomic",
  },
  "token-not-checked": {
    mistake: "A transaction that is retried with the same idempotency token runs again.",
    caughtBy: "linearizable",
  },
} as const;
