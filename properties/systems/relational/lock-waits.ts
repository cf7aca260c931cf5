/** Measures how long transactions wait for locks, from the primary's state after each step. */

import type { Address } from "../../../sim/kernel/role.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import type { PermanentFaults } from "../../contracts/guarantee.ts";
import { LagSeries } from "../../metrics/lag-series.ts";
import type { ServerStep } from "./acknowledged.ts";

/** Call `after` with every step of a server. `found` collects the durations of the finished waits. */
export function trackLockWaits(permanent?: PermanentFaults) {
  const found = new LagSeries(permanent);
  /** The start time of each open wait, by server and transaction. */
  const waits = new Map<Address, Map<number, LocalTime>>();
  return {
    found,
    after({ event, effects, actor }: ServerStep, now: number): void {
      // A step without an event is a restart. Waits that the crash cut off have no duration.
      if (event === undefined) return void waits.delete(actor.address);
      const hasNewWait = effects.some(
        (effect) => effect.kind === "mark" && effect.name === "lock-waited-for",
      );
      const openWaits = waits.get(actor.address) ?? new Map<number, LocalTime>();
      if (openWaits.size === 0 && !hasNewWait) return;
      waits.set(actor.address, openWaits);
      const { transactions } = actor.state.database;
      for (const [id, since] of openWaits) {
        if (transactions.get(id)?.waiting?.since === since) continue;
        openWaits.delete(id);
        found.add(now - (event.at - since), now);
      }
      if (!hasNewWait) return;
      for (const { id, waiting } of transactions.values()) {
        if (waiting !== undefined) openWaits.set(id, waiting.since);
      }
    },
  };
}
