/**
 * The deployment of a DynamoDB Region. Each zone has a load balancer, request routers, a metadata
 * server and storage nodes. Tables are divided into partitions, each replicated in three zones.
 * With global tables, every Region has all of these.
 */

import type { System } from "../../kernel/system.ts";
import type { Duration } from "../../kernel/time.ts";
import { asSetup } from "../../kernel/topology.ts";
import { type Config, configure } from "./config.ts";
import { checkQuotas } from "./control-plane/quotas.ts";
import { evaluateTableChanges, type TableChange } from "./control-plane/table-changes.ts";
import { indexTablesByName, type TransactionOptions } from "./deployment/deployment-options.ts";
import { selectPreloadedItems } from "./deployment/preloaded-items.ts";
import { deployRegions } from "./deployment/region.ts";
import { expandGlobalTables, groupZonesByRegion } from "./global-tables/regions.ts";
import { validateStrongGlobalTables } from "./global-tables/strong-tables.ts";
import { lagProfiles } from "./index-propagation/settings.ts";
import { applyDefaultPeaks } from "./partitions.ts";
import { listDynamoDbSettings, parseDynamoDbSettings } from "./settings.ts";
import { type ConsumerSpec, explainUnusableOption } from "./streams/consumer/spec.ts";
import type { RecordCodec } from "./streams/packed-records.ts";
import { type TableSpec, withIndexCapacities, withIndexTables } from "./tables.ts";
import { createLedgerSpec } from "./transactions/ledger.ts";
import {
  listIndexDelayWarnings,
  listIndexModeWarnings,
  listIndexQuotaWarnings,
  listStreamReaderWarnings,
} from "./warnings.ts";

/** A scenario's options: the settings in `config.ts`, the tables and the fleet's size. */
export interface FleetOptions extends Partial<Config> {
  readonly tables: readonly TableSpec[];
  /** Defaults to 1. */
  readonly routersPerZone?: number;
  /** Planned updates. Each drains a storage node at the given time. */
  readonly updates?: readonly { readonly node: string; readonly at: Duration }[];
  /** Changes to the throughput of provisioned tables during the run. */
  readonly changes?: readonly TableChange[];
  /** Applications that read streams. Defaults to none. */
  readonly consumers?: readonly ConsumerSpec[];
  /**
   * Enables multi-item transactions, which are off by default. `true` creates one coordinator per
   * zone.
   */
  readonly transactions?: boolean | Partial<TransactionOptions>;
  /** If true, tables can be created, updated and deleted during the run (`table-lifecycle/`). */
  readonly changingTables?: boolean;
  /** If set, old stream records are compacted with this codec and excluded from checks. */
  readonly packing?: RecordCodec;
  /** Whether routers start with empty caches. Defaults to false. */
  readonly coldRouters?: boolean;
}

export function fleet(options: FleetOptions): System {
  const {
    routersPerZone = 1,
    coldRouters = false,
    updates = [],
    changes = [],
    consumers = [],
    transactions = false,
    changingTables = false,
    packing,
    tables: writtenTables,
    ...settings
  } = options;
  const requestedTables = writtenTables.map(withIndexCapacities);
  const transactionOptions = resolveTransactionOptions(transactions);
  // Roles keep the configuration in their state. Tagging it as a setup means that adding a setting
  // does not change the state hash.
  const config = asSetup(configure(settings));
  const expandedTables = applyDefaultPeaks(
    withIndexTables(expandGlobalTables(requestedTables)),
    config,
  );
  const tables = [...expandedTables, ...createLedgerTables(expandedTables, transactionOptions)];
  validateAutoScaling(tables, config);
  validateStrongGlobalTables(tables, transactionOptions !== undefined);
  checkQuotas(tables, config);
  for (const consumer of consumers) {
    const problem = explainUnusableOption(consumer);
    if (problem) throw new RangeError(`consumer ${consumer.name}: ${problem}`);
  }
  evaluateTableChanges(changes, indexTablesByName(tables), config);
  const warnings = [
    ...listIndexModeWarnings(requestedTables),
    ...listIndexQuotaWarnings(requestedTables),
    ...listIndexDelayWarnings(config),
    ...listStreamReaderWarnings(tables, consumers),
  ];
  return {
    name: "dynamodb",
    settings: listDynamoDbSettings(config),
    profiles: { lagProfile: lagProfiles },
    ...(warnings.length > 0 && { warnings }),
    deploy: ({ zones, stored = [], warmStart = false, filtersIndexes, keySalt, ...plan }) =>
      deployRegions(groupZonesByRegion(zones, tables), {
        stored: selectPreloadedItems(stored, tables),
        config: keySalt ? asSetup({ ...config, keySalt }) : config,
        leaderOffset: plan.leaderOffset,
        tables: filtersIndexes ? tables.map(withFilterableIndexes) : tables,
        routersPerZone,
        coldRouters,
        warmStart,
        changingTables,
        updates,
        changes,
        consumers,
        ...(packing && { packing }),
        ...(transactionOptions && { transactions: transactionOptions }),
      }),
    with: (texts) => fleet({ ...options, ...parseDynamoDbSettings(config, texts) }),
  };
}

function resolveTransactionOptions(
  requested: FleetOptions["transactions"],
): TransactionOptions | undefined {
  if (requested === undefined || requested === false) return undefined;
  const { coordinatorsPerZone = 1, ledgerPartitions = 3 } = requested === true ? {} : requested;
  return { coordinatorsPerZone, ledgerPartitions };
}

/**
 * Auto scaling requires global admission control, because only then do routers measure a table's
 * consumption.
 */
function validateAutoScaling(tables: readonly TableSpec[], { admission }: Config): void {
  const scaled = tables.find(({ capacity }) => "scaling" in capacity && capacity.scaling);
  if (scaled === undefined || admission === "gac") return;
  throw new RangeError(
    `table ${scaled.name} uses auto scaling, which requires the setting admission=gac, got "${admission}"`,
  );
}

/**
 * Creates the transaction ledger tables. Transactions are local to one Region (developer guide,
 * global tables), so each Region has its own coordinators and ledger.
 */
function createLedgerTables(
  tables: readonly TableSpec[],
  transactionOptions: TransactionOptions | undefined,
): readonly TableSpec[] {
  if (transactionOptions === undefined) return [];
  // If there are no tables yet, the tables created later are all in one Region.
  const regions = new Set(
    tables.length === 0 ? [undefined] : tables.map(({ replica }) => replica?.region),
  );
  return [...regions].map((region) =>
    createLedgerSpec(transactionOptions.ledgerPartitions, region),
  );
}

const withFilterableIndexes = (table: TableSpec): TableSpec => ({
  ...table,
  ...(table.indexes && {
    indexes: table.indexes.map((index) => ({ ...index, isFilterable: true })),
  }),
});
