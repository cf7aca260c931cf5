import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Checks the primary's open transactions directly. An abandoned transaction blocks writes to its
 * documents, which the final reads cannot detect.
 */
export const mongodbTransactionsExpire = defineInvariant({
  name: "mongodb-transactions-expire",
  label: "transactions expire",
  aspect: "other",
  violation: "a transaction outlived its limit",
  statement:
    "A primary aborts a transaction within one heartbeat interval after its lifetime limit, and not before that limit.",
  source: "MongoDB's manual, transactionLifetimeLimitSeconds",
  watches: [member],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** For each primary, when each transaction that was open after its previous step began. */
    const previous = new Map<string, readonly (readonly [RequestId, number])[]>();
    return ({ actor, event }) => {
      const { primaryState, at, setup } = actor.state;
      const before = previous.get(actor.address);
      if (primaryState?.open.size)
        previous.set(
          actor.address,
          [...primaryState.open].map(([id, { since }]) => [id, since]),
        );
      else if (before !== undefined) previous.delete(actor.address);
      if (primaryState === undefined || event?.kind !== "timer" || event.timer !== "heartbeats")
        return undefined;
      for (const [id, since] of before ?? []) {
        count();
        const isExpired = at - since > setup.config.transactionLifetime;
        if (isExpired && primaryState.open.has(id))
          return `${actor.address} keeps transaction r${id} open beyond transactionLifetime`;
        if (at - since < setup.config.transactionLifetime && !primaryState.open.has(id))
          return `${actor.address} aborted transaction r${id} before transactionLifetime`;
      }
      return undefined;
    };
  },
});
