import { member } from "../../../sim/systems/mongodb/member.ts";
import { countingWatcher } from "../../counting-watcher.ts";
import type { Invariant } from "../../property.ts";

/**
 * Checks the primary's open transactions directly. An abandoned transaction blocks writes to its
 * documents, which the final reads cannot detect. `onOccasion` omits the invariant from runs that
 * give it nothing to check.
 */
export const mongodbTransactionsExpire: Invariant = {
  kind: "invariant",
  name: "mongodb-transactions-expire",
  label: "transactions expire",
  aspect: "other",
  violation: "a transaction outlived its limit",
  statement:
    "A primary aborts a transaction within one heartbeat interval after its lifetime limit.",
  source: "MongoDB's manual, transactionLifetimeLimitSeconds",
  watches: [member],
  onOccasion: true,
  watch: () =>
    countingWatcher((step, count) => {
      const { who, event } = step.by(member)!;
      if (event?.kind !== "timer" || event.timer !== "heartbeats") return undefined;
      const { leading, at, setup } = who.state;
      for (const [id, { since }] of leading?.open ?? []) {
        count();
        if (at - since > setup.config.transactionLifetime)
          return `${who.address} keeps transaction r${id} open beyond transactionLifetime`;
      }
      return undefined;
    }),
};
