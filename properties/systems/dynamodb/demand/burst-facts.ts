/** Finds the demand above a sustained limit that was served from saved capacity, without throttling. */

import { mayWrite } from "../../../../sim/client/request-classes.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { findRouteForKey } from "../../../../sim/systems/dynamodb/request-path/route-cache.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { ObservedRun } from "../../../contracts/system-checks.ts";
import type { BurstFacts } from "../../../results/table-facts.ts";
import { parseResourceName } from "../resource-names.ts";
import { computeInstantCapacity } from "../rules/capacity.ts";
import type { LimitSamples } from "./limit-samples.ts";
import { type ItemAccess, listItemAccesses, minWindow } from "./requested-units.ts";
import { findMajority, type ThrottlingLog } from "./throttling-facts.ts";

type Access = BurstFacts["access"];

/** Random arrivals exceed a limit by up to this many standard deviations without being an overload. */
const maxDeviations = 3;

/** Returns at most one burst for the reads and one for the writes of each table. */
export function listBurstFacts(
  log: ThrottlingLog,
  samples: LimitSamples,
  { history, world }: ObservedRun,
): readonly BurstFacts[] {
  const nodes = world.instancesOf(storageNode);
  const { config, tables } = nodes[0]?.state.admission ?? {};
  if (!config || !tables || config.admission === "none") return [];
  const routers = world.instancesOf(requestRouter);
  const findPartition = ({ item }: ItemAccess) => {
    const key = itemKey(item!.key, item!.sort, routers[0]?.state.setup.config.keySalt);
    const router = routers.find(({ state }) => findRouteForKey(state.routes, item!.table!, key));
    return router ? findRouteForKey(router.state.routes, item!.table!, key)!.id : item!.key;
  };

  function findTableBurst(table: string, access: Access, all: readonly ItemAccess[]) {
    const spec = tables!.get(table);
    // Each Region of a strongly consistent table has its own read capacity.
    if (spec === undefined || (spec.strong && access === "read")) return undefined;
    const capacity = computeInstantCapacity(spec.capacity, access, config!);
    const burst = findBurst(all, capacity, log.loadEnds);
    if (!burst || nodes.some(({ state }) => state.admission.rates.has(table))) return undefined;
    // The run has no record of a limit that changed.
    samples.sample(world.now, world);
    if (samples.findTableLimit(table, access, world.now) !== capacity) return undefined;
    return { limit: "table", ...burst } as const;
  }

  function findPartitionBurst(table: string, access: Access, all: readonly ItemAccess[]) {
    const capacity = access === "read" ? config!.partitionReadLimit : config!.partitionWriteLimit;
    if (!findBurst(all, capacity, log.loadEnds)) return undefined;
    if ([...log.splits.values()].some((each) => each.table === table)) return undefined;
    const keyed = all.filter(({ kind }) => kind !== "scan");
    // The leader serves strong reads. All three replicas share the others, at half a unit each.
    const getCapacity = ({ consistency }: ItemAccess) =>
      access === "read" && consistency === "eventual"
        ? 1.5 * config!.eventualReadsPerReplica
        : capacity;
    // A route lookup is expensive, and most accesses repeat an item.
    const known = new Map<string, { readonly capacity: number; readonly group: string }>();
    const groups = groupBy(keyed, (each) => {
      const capacity = getCapacity(each);
      let item = known.get(each.key);
      if (item?.capacity !== capacity)
        known.set(each.key, (item = { capacity, group: `${findPartition(each)} ${capacity}` }));
      return item.group;
    });
    return [...groups.values()]
      .flatMap((own) => {
        const burst = findBurst(own, getCapacity(own[0]!), log.loadEnds);
        const key = burst && findMajority(own.map(({ item }) => item!.key));
        return burst ? ({ limit: "partition", ...burst, ...(key && { key }) } as const) : [];
      })
      .sort((one, other) => other.demand - one.demand)[0];
  }

  const limits = [...log.limits.values()];
  return (["write", "read"] as const).flatMap((access) =>
    [...groupServedAccesses(history.operations, access)].flatMap(([table, all]) => {
      if (limits.some((each) => each.table === table && each.access === access)) return [];
      const burst = findTableBurst(table, access, all) ?? findPartitionBurst(table, access, all);
      return burst ? { resource: parseResourceName(table), access, ...burst } : [];
    }),
  );
}

/** Retries are left out, because the backlog after a failover is not the workload's demand. */
function groupServedAccesses(operations: ObservedRun["history"]["operations"], access: Access) {
  const tables = new Map<string, ItemAccess[]>();
  for (const operation of operations) {
    const { phase, attempt, outcome, range } = operation;
    if (phase !== "load" || attempt > 0 || outcome !== "ok" || range?.index !== undefined) continue;
    if (mayWrite(operation) !== (access === "write")) continue;
    for (const each of listItemAccesses(operation)) {
      const table = each.item?.table;
      if (table === undefined || !each.units) continue;
      if (!tables.has(table)) tables.set(table, []);
      tables.get(table)!.push(each);
    }
  }
  return tables;
}

/** Finds the period in which the units exceeded the capacity by the most. */
export function findBurst(
  accesses: readonly { readonly invoked: number; readonly units: number | undefined }[],
  capacity: number,
  loadEnds: number,
) {
  const getExcess = (units: number, length: number) => units - (capacity * length) / 1e6;
  let worst = { from: 0, until: 0, units: 0, variance: 0 };
  let [from, total, variance] = [0, 0, 0];
  for (const { invoked, units = 0 } of accesses) {
    if (getExcess(total, invoked - from) <= 0) [from, total, variance] = [invoked, 0, 0];
    total += units;
    variance += units * units;
    if (getExcess(total, invoked - from) > getExcess(worst.units, worst.until - worst.from))
      worst = { from, until: invoked, units: total, variance };
  }
  // Limits are enforced per second.
  const length = Math.max(worst.until - worst.from, Math.min(minWindow, loadEnds));
  if (getExcess(worst.units, length) <= maxDeviations * Math.sqrt(worst.variance)) return undefined;
  return { capacity, demand: (worst.units * 1e6) / length, from: worst.from, until: worst.until };
}
