/** Finds the keys that a system does not consume, so that a file never says more than its run does. */

import { isGeneratedSortKey } from "../../sim/client/workload/sort-keys.ts";
import { withDefaultReads } from "../../sim/client/workload/workload.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { createUndecided } from "../engine/runner/evaluate/required-expectations.ts";
import { listReadLevels } from "../engine/runner/prepare/read-levels.ts";
import type { Case } from "../engine/scenario.ts";
import { attributeFeatures, type TableFeature } from "../systems/registry/database-entry.ts";
import type { ConfiguredSystem } from "./deployment/configure-system.ts";
import type { LayoutSetting } from "./deployment/layout.ts";
import { readTableFields } from "./deployment/table.ts";
import type { Entry } from "./entry.ts";
import { servesRequests } from "./expect/case-expectations.ts";
import type { FileSetup } from "./file-setup.ts";
import type { FileNote } from "./notes.ts";
import { indexSchema } from "./schema/table-schema.ts";
import type { FileWorkload } from "./workload.ts";

/**
 * What one system does with one key. A key with several uses is consumed if one of them consumes it.
 * Without a reason, the system does not model the key. `isMistake` makes it an error if every use agrees.
 */
type KeyUse = readonly [
  key: Entry | undefined,
  isConsumed: unknown,
  reason?: string | undefined,
  isMistake?: boolean,
];

/** Each reader has its own `Entry` for a key. */
const selectUses = (uses: readonly KeyUse[], key: Entry) =>
  uses.filter(([other]) => other?.path.join() === key.path.join());

export interface KeyReport {
  /** A note for each system and reason, with the keys that the system runs without. */
  readonly notes: readonly FileNote[];
  readonly uses: readonly KeyUse[];
  readonly unused: readonly { readonly key: Entry; readonly describe: () => string }[];
}

/** @param reports one for each case, because a shared key may take effect in only one of them */
export function rejectUnusedKeys(reports: readonly KeyReport[]): void {
  const uses = reports.flatMap((each) => each.uses);
  for (const { key, describe } of reports.flatMap((each) => each.unused)) {
    const position = key.describe("", "key");
    const same = selectUses(uses, key).filter(([other]) => other!.describe("", "key") === position);
    if (same.every(([, isConsumed, , isMistake]) => !isConsumed && isMistake))
      key.failAsUnused(describe());
  }
}

export function reportUnusedKeys(
  systems: readonly ConfiguredSystem[],
  setup: FileSetup,
  layoutSettings: readonly LayoutSetting[],
): KeyReport {
  const usesBySystem = systems.map((system) => [
    ...listSettingUses(system, setup, layoutSettings),
    ...listTableUses(system, setup),
    ...setup.loads.flatMap((load) => listWorkloadUses(system, load)),
  ]);
  const groups = usesBySystem.flatMap((uses, index) => {
    const system = systems[index]!.file.heading;
    const unused = uses.filter(([key]) => key && !selectUses(uses, key).some((use) => use[1]));
    return [...new Set(unused.map(([, , reason]) => reason))].map((reason) => {
      const entries = unused.filter((use) => use[2] === reason).map(([key]) => key!);
      const keys = [...new Set(entries.map(({ key }) => key))];
      const describe = (names: readonly string[]) =>
        `${joinWithAnd(keys)} ${keys.length > 1 ? "have" : "has"} no effect on ${joinWithAnd(names)}${reason ? `: ${reason}` : ""}`;
      const position = entries[0]!.describe("", "key");
      const note = { position, system, describe, ...(reason === undefined && { unmodeled: keys }) };
      return { note, unused: entries.map((key) => ({ key, describe: () => describe([system]) })) };
    });
  });
  return {
    notes: groups.map(({ note }) => note),
    uses: usesBySystem.flat(),
    unused: groups.flatMap(({ unused }) => unused),
  };
}

/** Makes the file's expectations unknown if it has a key that none of its cases models. */
export function guardUnmodeledKeys(cases: readonly Case[], notes: readonly FileNote[]) {
  const keys = notes.flatMap(({ unmodeled = [] }) => unmodeled);
  const key = keys.find((one) => keys.filter((other) => other === one).length === cases.length);
  if (key === undefined) return cases;
  const guard = createUndecided(
    { name: "keys-take-effect", statement: "Some system of the file models each of its keys." },
    `${key} has no effect on any system of the file, so the run may differ from your deployment; remove the key`,
  );
  return cases.map((each) =>
    each.expect.some(({ property }) => property !== servesRequests)
      ? { ...each, expect: [...each.expect, guard] }
      : each,
  );
}

const ringSettings = ["autoBootstrap", "decommission", "joinAfter", "leaveAfter", "leaveInterval"];
const noMembershipChange =
  "no node joins or leaves; add an entry such as {at: 10s, join: storage-a-2} to faults";

function listSettingUses(
  { file, system, assignments, nodes }: ConfiguredSystem,
  { layout: { topology, zones, hasDataCenters } }: FileSetup,
  layoutSettings: readonly LayoutSetting[],
): readonly KeyUse[] {
  const hasMembershipChanges =
    topology.membership || assignments.some(({ setting }) => setting === "joiningNodes");
  const followed = layoutSettings.filter(
    ({ systems, name }) =>
      systems.includes(file.listed.name) && assignments.some(({ setting }) => setting === name),
  );
  return [
    ...assignments
      .filter(({ isImplied }) => !isImplied)
      .map(({ entry, setting }): KeyUse => {
        if (ringSettings.includes(setting))
          return [entry, hasMembershipChanges, noMembershipChange];
        const reason = system.settings.find((each) => hasName(each, setting))?.unused;
        return [entry, reason === undefined, reason, true];
      }),
    ...layoutSettings
      .filter(({ isImplied }) => !isImplied)
      .map(({ entry }): KeyUse => [entry, followed.some((each) => each.entry.key === entry.key)]),
    ...zones.map(({ name, machines, nodes: entry, voter }): KeyUse => {
      if (file.deployment && hasDataCenters)
        return [entry, machines === 0, "it has its own nodes, in three zones of each Region"];
      const count = nodes.get(name);
      const reason = `it uses ${count} of these ${machines} nodes; list one zone for each node`;
      return [entry, voter?.value || count === machines, reason, true];
    }),
  ];
}

/** Every other key of a table or an index applies only to DynamoDB, as any new key does. */
const portableKeys = ["file", "name", "partitionKey", "regions", "allRegions"];

function listTableUses(
  { file: { deployment, listed } }: ConfiguredSystem,
  { fields, table, actions, layout, loads }: FileSetup,
): readonly KeyUse[] {
  const { unsupported = [] } = listed;
  const {
    indexes,
    sortKey,
    prefixKeys,
    start,
    function: consumer,
    ...others
  } = readTableFields(fields.table);
  const indexKeys = (indexes?.items("a list", Number.POSITIVE_INFINITY) ?? []).flatMap((index) =>
    Object.values(index.fields(indexSchema)),
  );
  const updates = actions.filter(({ kind }) => kind === "update-table").map(({ value }) => value);
  const changesItems = table.expiry || loads.some((load) => !hasOnly(load, readKinds));
  const isProvisioned = table.capacity.mode !== "on-demand";
  return [
    ...[...Object.values(others), ...indexKeys, ...updates, ...Object.values(layout.routers)].map(
      (entry): KeyUse => [entry, deployment ?? portableKeys.includes(entry?.key ?? "")],
    ),
    [indexes, deployment ?? !unsupported.includes("indexes")],
    [sortKey, deployment ?? !unsupported.includes("sort keys")],
    [prefixKeys, listed.name !== "dynamodb", "its keys always name their table"],
    [start, deployment && isProvisioned, deployment && "the table starts in on-demand mode"],
    [consumer, deployment && changesItems, deployment && "no item changes"],
  ];
}

const readKinds = /^(get|query|scan|transactGet)$/;

const hasOnly = ({ workload }: FileWorkload, kinds: RegExp): boolean =>
  Object.entries(workload.mix).every(([kind, weight]) => !weight || kinds.test(kind));

function listWorkloadUses(
  { file: { deployment, listed }, level }: ConfiguredSystem,
  load: FileWorkload,
): readonly KeyUse[] {
  const { items, reads, strongReads, writeLevel, filter, segments, sortKeys } = load.fields;
  const { attributes, sets, condition, index, readBack } = load.fields;
  const { mix, sort } = load.workload;
  const lacks = (feature: TableFeature) => !deployment && listed.unsupported?.includes(feature);
  const isEmpty = isGeneratedSortKey(sort) || items?.value === 0;
  const writesAttributes =
    !isEmpty || !hasOnly(load, /^(get|update|delete)$/) || (sets ?? condition ?? filter ?? index);
  const hasPages = mix.query || mix.scan;
  return [
    [items, !isGeneratedSortKey(sort) || items?.value === 0, "every put generates a new sort key"],
    level?.reads === undefined
      ? [
          reads ?? strongReads,
          listReadLevels(withDefaultReads(load.workload, {})).length > 0,
          "no request reads outside a transaction",
        ]
      : [reads ?? strongReads, false, "the system's own level replaces it", reads !== undefined],
    [writeLevel, deployment ?? level?.writes === undefined, "the system's own level replaces it"],
    [readBack, !hasOnly(load, readKinds), "the workload has no writes", true],
    [filter, hasPages, "the workload has no queries or scans"],
    [segments, deployment && mix.scan, mix.scan ? undefined : "the workload has no scans"],
    [sortKeys, !lacks("sort keys")],
    lacks("indexes") && lacks(attributeFeatures)
      ? [attributes, false]
      : [attributes, writesAttributes, "no request writes them; use put or sets"],
  ];
}
