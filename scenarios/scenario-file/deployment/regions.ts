/**
 * Joins the Regions of `table` with those of `topology`. Several Regions make a global table. An
 * `Entry` is a value of the file, and `entry?.fail(...)` throws if the file has that key. In a
 * zone, `nodes` is the file's entry and `machines` is the resulting number.
 */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { withClients } from "../../engine/overrides/workload-overrides.ts";
import type { Topology } from "../../engine/scenario.ts";
import {
  clientsPerRegion,
  createRegionTopology,
  nodesPerZone,
} from "../../engine/table-topology.ts";
import type { Entry } from "../entry.ts";
import type { TableFields } from "./table.ts";
import {
  createDefaultZone,
  type FileTopology,
  type FileZone,
  readTopology,
  readZones,
} from "./topology.ts";

export function readRegions(
  table: DeployedTable,
  fields: TableFields,
  topology: Entry | undefined,
): { readonly table: DeployedTable; readonly layout: FileTopology } {
  const tableRegions = listTableRegions(table, fields);
  const layout = readTopology(topology, tableRegions);
  const regions = layout.hasDataCenters
    ? layout.zones.filter(({ machines }) => machines > 0).map(({ name }) => name)
    : [];
  const isListed = ({ name }: FileZone) => regions.includes(name);
  if (
    tableRegions !== undefined &&
    (tableRegions.length !== regions.length || !tableRegions.every(isListed))
  ) {
    layout.entry!.fail(
      `the table is in ${tableRegions.map(({ name }) => name).join(", ")}: expected the same Regions here`,
    );
  }
  const { regions: _, strong: __, ...singleRegionTable } = table;
  if (regions.length < 2) {
    const globalOnly = fields.consistency ?? fields.witness ?? fields.allRegions;
    globalOnly?.fail(
      `${globalOnly.key} applies only to a global table: list at least two regions`,
      "key",
    );
    return { table: singleRegionTable, layout };
  }
  fields.function?.fail("function is not modeled for global tables: expected one Region", "key");
  const strong = readStrongConsistency(table, fields, regions);
  if (strong === undefined && table.stream !== "new-and-old-images")
    fields.stream?.expected("new-and-old-images, which replication between Regions requires");
  // As with --table, the clients of a table file are in its first Region.
  const everywhere = fields.allRegions?.boolean() ?? (fields.regions ?? layout.entry) !== undefined;
  const hasClients = (name: string) =>
    name !== strong?.witness && (everywhere || name === regions[0]);
  const zones = layout.zones.map((zone) =>
    hasClients(zone.name) || zone.hasClientCount
      ? zone
      : { ...zone, clients: 0, hasClientCount: true },
  );
  const global = { regions, ...(strong && { strong }), ...(everywhere && { everywhere }) };
  return { table: { ...singleRegionTable, ...global }, layout: withZones(layout, zones) };
}

function listTableRegions(
  { regions }: DeployedTable,
  { regions: inline, file }: TableFields,
): readonly FileZone[] | undefined {
  if (inline === undefined)
    return regions?.map((name) => ({ ...createDefaultZone(name), entry: file! }));
  if (!Array.isArray(inline.value)) inline.expected("a list such as [us-east-1, eu-west-1]");
  return readZones(inline);
}

/** Returns the options of strong consistency, which may be empty, or undefined for eventual. */
function readStrongConsistency(
  table: DeployedTable,
  { consistency, witness }: TableFields,
  regions: readonly string[],
): DeployedTable["strong"] {
  if (consistency !== undefined && !["eventual", "strong"].includes(consistency.string()))
    consistency.expected("eventual or strong");
  const isStrong = consistency === undefined ? table.strong : consistency.value === "strong";
  if (!isStrong) return witness?.fail("a witness requires consistency: strong", "key");
  if (regions.length !== 3) {
    consistency?.fail(
      `multi-Region strong consistency needs exactly three Regions, including any witness, but there are ${regions.length}`,
    );
  }
  if (witness === undefined) return table.strong ?? {};
  const name = witness.string("the name of a Region");
  if (!regions.includes(name)) witness.fail(`unknown Region "${name}"${didYouMean(name, regions)}`);
  return { witness: name };
}

export const withZones = (layout: FileTopology, zones: readonly FileZone[]): FileTopology => ({
  ...layout,
  zones,
  topology: {
    ...layout.topology,
    zones: zones.map(({ name, machines, clients = 0 }) => ({ name, machines, clients })),
  },
});

/** Spreads `workload.clients` over the zones or Regions that have clients. */
export const withClientCount = (layout: FileTopology, clients: number): FileTopology =>
  withZones(
    layout,
    withClients(layout.zones, clients).map((zone) => ({ ...zone, hasClientCount: true })),
  );

/** DynamoDB has three zones in each Region, and spare nodes unless the file counts them. */
export function toTableTopology({ topology, zones, hasDataCenters }: FileTopology): Topology {
  if (!hasDataCenters) {
    return {
      ...topology,
      zones: zones.map(({ name, machines, nodes, clients = 0 }) => ({
        name,
        machines: nodes === undefined ? nodesPerZone : machines,
        clients,
      })),
    };
  }
  const { regionRouting, drains } = topology;
  const regional = createRegionTopology(
    zones.map(({ name, machines, clients = 0, hasClientCount }) => ({
      name,
      clients: hasClientCount ? clients : clientsPerRegion,
      isClientOnly: machines === 0,
    })),
    (one, other) => topology.pairs?.[`${one}>${other}`] ?? topology.acrossZones,
  );
  return { ...regional, ...(regionRouting && { regionRouting }), ...(drains && { drains }) };
}
