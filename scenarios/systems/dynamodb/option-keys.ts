/** The keys that the options of `dynamodb()` and `fleet()` may have. */

import { acceptKeys, type OptionKeys, timeRule } from "../../../sim/parts/settings/options.ts";
import { type Config, configure, settings } from "../../../sim/systems/dynamodb/config.ts";
import type { FleetOptions } from "../../../sim/systems/dynamodb/fleet.ts";
import type { DynamoOptions } from "../../../sim/systems/dynamodb/system.ts";
import type { Capacity, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { readerKeys } from "../../engine/described-table.ts";

const configKeys: OptionKeys<Config> = {
  ...acceptKeys({ ...configure(), ...settings }),
  applyDelay: timeRule,
};

export const dynamodbKeys: OptionKeys<DynamoOptions> = {
  ...configKeys,
  firstLeader: true,
  zones: true,
  drains: { zone: true, at: true },
};

const policyKeys = { least: true, most: true, target: true, scaleInCooldown: true };

const capacityKeys: OptionKeys<Capacity> = {
  mode: true,
  read: true,
  write: true,
  savedBurst: true,
  peakRead: true,
  peakWrite: true,
  switchedFrom: true,
  maxRead: true,
  maxWrite: true,
  warmRead: true,
  warmWrite: true,
  scaling: { read: policyKeys, write: policyKeys },
};

const tableKeys: OptionKeys<TableSpec> = {
  name: true,
  tenant: true,
  sorted: true,
  partitions: true,
  bytes: true,
  regions: true,
  documents: true,
  replica: false,
  capacity: capacityKeys,
  indexes: {
    name: true,
    called: true,
    kind: true,
    key: true,
    sort: true,
    tableKeys: true,
    coverage: true,
    isFilterable: false,
    storedItemBytes: true,
    bytes: true,
    documents: true,
    partitions: true,
    from: true,
    until: true,
    projection: { bytes: true },
    capacity: capacityKeys,
  },
  stream: { view: true, label: true },
  strong: { witness: true, reads: true },
  expiry: { attribute: true, began: true },
};

export const fleetKeys: OptionKeys<FleetOptions> = {
  ...configKeys,
  routersPerZone: true,
  changingTables: true,
  packing: true,
  coldRouters: true,
  tables: tableKeys,
  updates: { node: true, at: true },
  changes: { table: true, at: true, read: true, write: true, onDemand: true },
  consumers: {
    name: true,
    table: true,
    zone: true,
    kind: true,
    from: true,
    via: true,
    ...readerKeys,
    bug: true,
  },
  transactions: { coordinatorsPerZone: true, ledgerPartitions: true },
};
