import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { World } from "../../../contracts/property.ts";
import type { ServerStep } from "../acknowledged.ts";

/**
 * Tracks what each server has on disk and compares it with the progress that the server reports. A
 * A step is one event that a server handled, or a start or restart if it has no event.
 */
export const relationalStandbysReportTruthfully = defineInvariant({
  name: "relational-standbys-report-truthfully",
  label: "standbys report correct positions",
  aspect: "other",
  violation: "a standby reported records that it lacked",
  statement:
    "A standby reports as written, flushed or applied only records of its primary that it has in that state, and a restart loses no flushed record.",
  source: "PostgreSQL manual, streaming replication protocol",
  watches: [server],
  subscriptions: [
    subscribe(server, {
      receives: ["stream"],
      events: ["persisted"],
      sends: ["received"],
      changes: ["hasAllData"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    /** For each server, the last log position on its disk. */
    const onDisk = new Map<Address, number>();
    /**
     * For each server that has lost its disk, the position that it must reach to recover. This is
     * the shortest log that a primary has announced to it since the loss.
     */
    const toRecover = new Map<Address, number>();
    return (step) => {
      const { address, state } = step.actor;
      const { log } = state.wal;
      if (step.event === undefined) onDisk.set(address, 0);
      for (const record of listDurableRecords(step)) {
        if (record.kind === "records") onDisk.set(address, record.records.at(-1)!.lsn);
        if (record.kind === "rewound")
          onDisk.set(address, Math.min(record.after, onDisk.get(address)!));
      }
      const durable = onDisk.get(address)!;
      if (step.event === undefined && log.last !== durable) {
        return `${address} restarted with a log that ends at ${log.last}, but the log on its disk ends at ${durable}`;
      }
      return checkRecovery(step, durable, toRecover) ?? checkReports(step, durable, world, count);
    };
  },
});

/** A server that restarts with an empty disk may set `hasAllData` only after it has its data again. */
function checkRecovery(
  { event, actor }: ServerStep,
  durable: number,
  toRecover: Map<Address, number>,
): string | undefined {
  const { address, state } = actor;
  if (event === undefined && actor.starts > 1 && actor.disk.length === 0 && !state.isWitness)
    toRecover.set(address, Number.POSITIVE_INFINITY);
  if (!toRecover.has(address)) return undefined;
  if (event?.kind === "message" && event.message.kind === "stream")
    toRecover.set(address, Math.min(toRecover.get(address)!, event.message.end));
  if (durable >= toRecover.get(address)!) toRecover.delete(address);
  else if (state.hasAllData)
    return `${address} lost its disk and counts as recovered before it has its primary's log`;
  return undefined;
}

function checkReports(
  { effects, actor: { address, state } }: ServerStep,
  durable: number,
  world: World,
  count: () => void,
): string | undefined {
  const { log } = state.wal;
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "received") continue;
    count();
    const { written, flushed, applied, timeline } = effect.message;
    if (written > log.last || flushed > durable || applied > state.applied)
      return `${address} reported written ${written}, flushed ${flushed} and applied ${applied}, but has ${log.last}, ${durable} and ${state.applied}`;
    const primary = world.at(effect.to, server)?.state;
    if (primary?.primaryState === undefined || primary.timeline !== timeline) continue;
    const end = Math.max(written, flushed, applied);
    if (recordAt(log, end)?.timeline !== recordAt(primary.wal.log, end)?.timeline)
      return `${address} acknowledged record ${end} to ${effect.to}, but their logs differ there`;
  }
  return undefined;
}
