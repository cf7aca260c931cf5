/**
 * Creates a filter that selects the replicas to which an invariant applies, based on their setup.
 * In some fleets, tables can be reconfigured during the run.
 */

import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../sim/systems/dynamodb/replication-group/setup.ts";
import { isIndexTable } from "../../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../../sim/systems/dynamodb/transactions/ledger.ts";
import type { Step } from "../../property.ts";

const createReplicaFilter =
  (matches: (setup: ReplicaSetup) => boolean) =>
  (first: Step): boolean => {
    const who = first.by(replica)?.who;
    return who !== undefined && matches(who.state.setup);
  };

/** Selects replicas of tables that take part in transactions. */
export const withTransactions = createReplicaFilter(
  ({ transactions }) => transactions !== undefined,
);

/**
 * Selects replicas of tables that take part in transactions, and of the coordinators' ledger table.
 */
export const withTransactionsOrLedger = createReplicaFilter(
  ({ transactions, table }) => transactions !== undefined || isLedger(table),
);

/** Selects replicas of indexes, and of tables that have or may later have indexes. */
export const withIndexes = createReplicaFilter(
  ({ derived, helpers, table = "" }) =>
    derived?.table.indexes !== undefined || helpers !== undefined || isIndexTable(table),
);

/** Selects replicas of tables that have or may later have TTL enabled. */
export const withExpiry = createReplicaFilter(
  ({ derived, helpers }) => derived?.table.expiry !== undefined || helpers !== undefined,
);

/** Selects replicas of tables that have or may later have a stream. */
export const withStream = createReplicaFilter(
  ({ derived, helpers }) => derived?.table.stream !== undefined || helpers !== undefined,
);
