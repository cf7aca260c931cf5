/**
 * Creates a filter that selects the replicas to which an invariant applies, based on their setup.
 */

import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../../sim/systems/dynamodb/replication-group/setup.ts";
import { isIndexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../../../sim/systems/dynamodb/transactions/ledger.ts";
import type { Step } from "../../../contracts/property.ts";

const createReplicaFilter =
  (matches: (setup: ReplicaSetup) => boolean) =>
  (firstStep: Step): boolean => {
    const view = firstStep.by(replica)?.actor;
    return view !== undefined && matches(view.state.setup);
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

/** Only the table of a replica with `helpers` can gain a feature during the run. */
const mayHave = (feature: "indexes" | "expiry" | "stream", { derived, helpers }: ReplicaSetup) =>
  derived?.table[feature] !== undefined || helpers !== undefined;

/** Selects replicas of indexes, and of tables that have or may later have indexes. */
export const withIndexes = createReplicaFilter(
  (setup) => mayHave("indexes", setup) || isIndexTable(setup.table ?? ""),
);

export const withExpiry = createReplicaFilter((setup) => mayHave("expiry", setup));

export const withStream = createReplicaFilter((setup) => mayHave("stream", setup));

export const getGroupName = (firstStep: Step): string =>
  firstStep.by(replica)?.actor.state.setup.partition ?? "";
