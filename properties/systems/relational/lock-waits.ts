/** Measures how long transactions wait for locks, from the primary's state after each step. */

import type { Address } from "../../../sim/kernel/role.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import { ChangedKeys } from "../../../sim/parts/collections/key-changes.ts";
import type { PermanentFaults } from "../../contracts/guarantee.ts";
import { LagSeries } from "../../metrics/lag-series.ts";
import type { ServerStep } from "./acknowledged.ts";

/** Call `after` with every step of a server. `found` collects the durations of the finished waits. */
export function trackLockWaits(permanent?: PermanentFaults) {
  const found = new LagSeries(permanent);
  /** The start time of each open wait, by server and transaction. */
  const waits = new Map<
    Address,
    { openWaits: Map<number, LocalTime>; changes: ChangedKeys<number> }
  >();
  return {
    found,
    after({ event, actor }: ServerStep, now: number): void {
      // A step without an event is a restart. Waits that the crash cut off have no duration.
      if (event === undefined) return void waits.delete(actor.address);
      if (!waits.has(actor.address))
        waits.set(actor.address, { openWaits: new Map(), changes: new ChangedKeys() });
      const { openWaits, changes } = waits.get(actor.address)!;
      const { transactions } = actor.state.database;
      for (const id of changes.take(transactions)) {
        const before = openWaits.get(id);
        const since = transactions.get(id)?.waiting?.since;
        if (before !== undefined && before !== since) found.add(now - (event.at - before), now);
        if (since === undefined) openWaits.delete(id);
        else openWaits.set(id, since);
      }
    },
  };
}
