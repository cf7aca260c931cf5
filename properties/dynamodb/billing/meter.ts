/** What DynamoDB would bill a run for. */

import type { Done, RequestId } from "../../../sim/client/operation.ts";
import type { World } from "../../../sim/kernel/observer.ts";
import type { AnyMessage } from "../../../sim/kernel/role.ts";
import type { RatesChanged } from "../../../sim/systems/dynamodb/admission/messages.ts";
import type { IndexWrite } from "../../../sim/systems/dynamodb/messages/own.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { GetRecords } from "../../../sim/systems/dynamodb/streams/messages.ts";
import { soleTable, type TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../../sim/systems/dynamodb/transactions/ledger.ts";
import type { Usage } from "../../bills.ts";
import type { Meter, MeteredRun } from "../../system-checks.ts";
import { type Changed, capacityOf } from "./capacity.ts";
import { consumptionOf, type Tables } from "./consumption.ts";
import { storedIn } from "./stored-bytes.ts";

export function meter(loadEnds: number): Meter {
  let streamReads = 0;
  const changes: Changed[] = [];
  const fed = new Map<string, number>();
  /** Index writes that are not answered yet, by their request. */
  const feeding = new Map<RequestId, string>();
  return {
    observer: {
      onMessage({ message, fate, now }) {
        if (message.kind === "rates-changed") noteChange(changes, message as RatesChanged, now);
        if (message.kind === "index-write") {
          const { request, table } = message as IndexWrite;
          feeding.set(request, table);
        } else if (message.kind === "done" && feeding.size > 0) {
          const { request, units = 0 } = message as Done;
          const index = feeding.get(request);
          if (index !== undefined) fed.set(index, (fed.get(index) ?? 0) + units);
          feeding.delete(request);
        }
        if (now <= loadEnds && fate === "delivered" && isBilled(message)) streamReads += 1;
      },
    },
    usage: (run) => ({ ...usageOf(run, changes, fed), streamReads }),
  };
}

/** Replication between Regions reads streams, too, and nobody is billed for that. */
const isBilled = (message: AnyMessage): boolean =>
  message.kind === "get-records" && (message as GetRecords).isReplicator !== true;

/** It is told again and again: what counts is the first time. */
function noteChange(changes: Changed[], { table, rates }: RatesChanged, at: number): void {
  const known = changes.some((one) => one.table === table && one.rates.version === rates.version);
  if (!known) changes.push({ table, rates, at });
}

function usageOf(
  { history, world, length, stored }: MeteredRun,
  changes: readonly Changed[],
  fed: ReadonlyMap<string, number>,
): Omit<Usage, "streamReads"> {
  const tables = tablesIn(world);
  const { units, busiest } = consumptionOf(history.operations, tables, length, fed);
  const load = history.operations.filter(({ phase }) => phase === "load");
  return {
    length,
    units,
    storedBytes: storedIn(world, tables, stored),
    capacity: capacityOf(tables, busiest, { changes, length }),
    busiest: [...busiest].map(([of, rates]) => ({ of, ...rates })),
    throttled: load.filter(({ error }) => error === "throttled").length,
    attempts: load.length,
    untold: [...tables.values()].some(hadIndexes) ? ["what indexes held before the run"] : [],
  };
}

const hadIndexes = ({ bytes = 0, indexes = [] }: TableSpec): boolean =>
  bytes > 0 && indexes.length > 0;

/** The customer's, with those of indexes; DynamoDB pays for its own. */
function tablesIn(world: World): Tables {
  const found = new Map<string, TableSpec>();
  for (const { state } of world.playing(storageNode)) {
    for (const [name, table] of state.setup.tables) if (!isLedger(name)) found.set(name, table);
  }
  // A single partition stands for one table.
  return found.size > 0 ? found : new Map([[soleTable, sole]]);
}

const sole: TableSpec = { name: soleTable, capacity: { mode: "on-demand" } };
