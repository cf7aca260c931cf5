/**
 * Records the usage that DynamoDB would bill for a run. `loadEnds` is the time at which the
 * workload ends. The result's `untold` field lists the charges that cannot be estimated from the
 * run.
 */

import { isThrottled } from "../../../../sim/client/request-classes.ts";
import type { World } from "../../../../sim/kernel/observer.ts";
import type { AnyMessage } from "../../../../sim/kernel/role.ts";
import type { Done, RequestId } from "../../../../sim/parts/requests/operation.ts";
import type { RatesChanged } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { IndexWrite } from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { GetRecords } from "../../../../sim/systems/dynamodb/streams/messages.ts";
import { soleTable, type TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../../../sim/systems/dynamodb/transactions/ledger.ts";
import type { Meter, MeteredRun } from "../../../contracts/system-checks.ts";
import { listWorkloadOperations } from "../../../metrics/workload-operations.ts";
import type { Usage } from "../../../results/bills.ts";
import { listBilledReplicas } from "./billed-replicas.ts";
import { type CapacityChange, computeBilledCapacity } from "./capacity.ts";
import { computeConsumption, type Tables } from "./consumption.ts";
import { computeStoredBytes } from "./stored-bytes.ts";

export function meter(loadEnds: number): Meter {
  let streamReads = 0;
  const changes: CapacityChange[] = [];
  const gsiUnits = new Map<string, number>();
  /** The target index of each pending index write, by request ID. */
  const pendingIndexWrites = new Map<RequestId, string>();
  return {
    observer: {
      onMessage({ message, fate, now }) {
        if (message.kind === "rates-changed") recordChange(changes, message as RatesChanged, now);
        if (message.kind === "index-write") {
          const { request, table } = message as IndexWrite;
          pendingIndexWrites.set(request, table);
        } else if (message.kind === "done" && pendingIndexWrites.size > 0) {
          const { request, units = 0 } = message as Done;
          const index = pendingIndexWrites.get(request);
          if (index !== undefined) gsiUnits.set(index, (gsiUnits.get(index) ?? 0) + units);
          pendingIndexWrites.delete(request);
        }
        if (now <= loadEnds && fate === "delivered" && isBilledStreamRead(message))
          streamReads += 1;
      },
    },
    usage: (run) => ({ ...computeUsage(run, changes, gsiUnits), streamReads }),
  };
}

/** Replication between Regions also reads streams, but those reads are not billed. */
const isBilledStreamRead = (message: AnyMessage): boolean =>
  message.kind === "get-records" && (message as GetRecords).isReplicator !== true;

/** A capacity change is announced repeatedly, so only its first announcement is recorded. */
export function recordChange(
  changes: CapacityChange[],
  { table, rates }: Omit<CapacityChange, "at">,
  at: number,
): void {
  const isRecorded = changes.some(
    (one) => one.table === table && one.rates.version === rates.version,
  );
  if (!isRecorded) changes.push({ table, rates, at });
}

function computeUsage(
  { history, world, length, stored }: MeteredRun,
  changes: readonly CapacityChange[],
  gsiUnits: ReadonlyMap<string, number>,
): Omit<Usage, "streamReads"> {
  const tables = listBilledTables(world);
  const { units, busiest } = computeConsumption(history.operations, tables, length, gsiUnits);
  const operations = listWorkloadOperations(history.operations);
  const regions = Math.max(...[...tables.values()].map(countRegions));
  return {
    length,
    ...(regions > 1 && { regions }),
    units,
    storedBytes: computeStoredBytes(world, tables, stored),
    capacity: computeBilledCapacity(tables, busiest, { changes, length }),
    busiest: [...busiest].map(([of, rates]) => ({ of, ...rates })),
    throttled: operations.filter(isThrottled).length,
    attempts: operations.length,
    untold: [...tables.values()].some(hadIndexes)
      ? ["the index storage that existed before the run"]
      : [],
  };
}

const countRegions = (table: TableSpec): number =>
  table.replica?.regions.length ?? listBilledReplicas(table).length;

/** Whether the table has indexes and started the run with existing data. */
const hadIndexes = ({ bytes = 0, indexes = [] }: TableSpec): boolean =>
  bytes > 0 && indexes.length > 0;

/** Returns the customer's tables and index tables. Internal tables are not billed. */
export function listBilledTables(world: World): Tables {
  const tables = new Map<string, TableSpec>();
  for (const { state } of world.instancesOf(storageNode)) {
    for (const [name, table] of state.setup.tables) if (!isLedger(name)) tables.set(name, table);
  }
  // A standalone partition counts as one table.
  return tables.size > 0 ? tables : new Map([[soleTable, standaloneTable]]);
}

const standaloneTable: TableSpec = { name: soleTable, capacity: { mode: "on-demand" } };
