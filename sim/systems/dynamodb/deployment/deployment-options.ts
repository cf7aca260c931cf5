/** The options from which a deployment is built, and its naming conventions. */

import type { Address } from "../../../kernel/role.ts";
import type { Stored } from "../../../kernel/system.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { Config } from "../config.ts";
import type { TableChange } from "../control-plane/table-changes.ts";
import { createDerivedDataSetup, type DerivedDataSetup } from "../derived.ts";
import type { ConsumerSpec } from "../streams/consumer/spec.ts";
import type { RecordCodec } from "../streams/packed-records.ts";
import type { TableSpec } from "../tables.ts";

/** The configuration of multi-item transactions. */
export interface TransactionOptions {
  readonly coordinatorsPerZone: number;
  /** The initial number of partitions of the transaction ledger. */
  readonly ledgerPartitions: number;
}

export interface DeploymentOptions {
  /** The Region's name. Omitted in a single-Region deployment. */
  readonly region?: string;
  /** The Region's zero-based index. */
  readonly place?: number;
  readonly config: Config;
  /** All tables, including the internal tables of GSIs. */
  readonly tables: readonly TableSpec[];
  /** The preloaded items. */
  readonly stored: readonly Stored[];
  readonly routersPerZone: number;
  /** Whether routers start with an empty route cache. */
  readonly coldRouters: boolean;
  readonly warmStart?: boolean;
  readonly leaderOffset?: number | undefined;
  /** Whether tables can be created, updated and deleted during the run. */
  readonly changingTables: boolean;
  /** The codec that packs old stream records. By default, records are not packed. */
  readonly packing?: RecordCodec;
  /** Omitted if transactions are disabled. */
  readonly transactions?: TransactionOptions;
  /** Scheduled software updates of storage nodes. */
  readonly updates: readonly { readonly node: string; readonly at: Duration }[];
  /** Scheduled changes to table capacity. */
  readonly changes: readonly TableChange[];
  readonly consumers: readonly ConsumerSpec[];
}

export const getZonalAddress = (kind: string, zone: string): Address =>
  `${kind}-${zone}` as Address;
export const controlAddress = ({ region }: DeploymentOptions): Address =>
  getRegionalAddress("control-plane", region);
export const archiveAddress = ({ region }: DeploymentOptions): Address =>
  getRegionalAddress("archive", region);

/**
 * Returns the address of a per-Region singleton: "control", or "control-us" if there are several
 * Regions.
 */
export const getRegionalAddress = (name: string, region: string | undefined): Address =>
  (region === undefined ? name : `${name}-${region}`) as Address;

export const routerName = (zone: string, number: number): Address =>
  `router-${zone}-${number}` as Address;

/** Returns [1, 2, ..., `count`]. */
export const upTo = (count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => index + 1);

export const indexTablesByName = (tables: readonly TableSpec[]): ReadonlyMap<string, TableSpec> =>
  new Map(tables.map((table) => [table.name, table]));

/** Returns the routers in this zone (`near`) and in the other zones (`far`). */
export function listRoutersByProximity(
  zone: string,
  zones: readonly { readonly name: string }[],
  { routersPerZone }: DeploymentOptions,
): { readonly near: readonly Address[]; readonly far: readonly Address[] } {
  const listZoneRouters = (name: string): Address[] =>
    upTo(routersPerZone).map((number) => routerName(name, number));
  const far = zones
    .filter(({ name }) => name !== zone)
    .flatMap(({ name }) => listZoneRouters(name));
  return { near: listZoneRouters(zone), far };
}

/** Returns the stream servers, one per zone, or none if no table can have a stream. */
export const streamServers = (
  zones: readonly { readonly name: string }[],
  { tables, changingTables }: DeploymentOptions,
): readonly Address[] =>
  changingTables || tables.some(({ stream }) => stream !== undefined)
    ? zones.map(({ name }) => getZonalAddress("streams", name))
    : [];

/**
 * Returns the routers and stream servers that handle derived data (indexes and streams), with this
 * zone's routers first.
 */
export function listDerivedDataServers(
  zone: string,
  zones: readonly { readonly name: string }[],
  options: DeploymentOptions,
): Pick<DerivedDataSetup, "routers" | "streams"> {
  const { near, far } = listRoutersByProximity(zone, zones, options);
  return { routers: [...near, ...far], streams: streamServers(zones, options) };
}

/**
 * Returns the derived data setup for replicas in one zone, by table. Tables without derived data
 * are omitted.
 */
export function buildDerivedDataSetups(
  zone: string,
  zones: readonly { readonly name: string }[],
  options: DeploymentOptions,
): ReadonlyMap<string, DerivedDataSetup> {
  const derivedDataServers = listDerivedDataServers(zone, zones, options);
  const setups = new Map<string, DerivedDataSetup>();
  for (const table of options.tables) {
    const derivedData = createDerivedDataSetup(table, derivedDataServers);
    if (derivedData !== undefined) setups.set(table.name, derivedData);
  }
  return setups;
}

/** Returns true if a table's capacity can differ from its initial definition later in the run. */
export const canCapacityChange = ({ changingTables, changes, tables }: DeploymentOptions) =>
  changingTables || changes.length > 0 || tables.some(isAutoScaled);

export const isAutoScaled = ({ capacity }: TableSpec): boolean =>
  capacity.mode === "provisioned" && capacity.scaling !== undefined;
