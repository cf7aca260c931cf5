/** Names the keys of `table` and `workload` that a system runs without. */

import { isGeneratedSortKey } from "../../../sim/client/workload/sort-keys.ts";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { attributeFeatures } from "../../systems/databases.ts";
import type { ConfiguredSystem } from "./deployment/configure-system.ts";
import { readTableFields } from "./deployment/table.ts";
import type { Entry } from "./entry.ts";
import type { FileSetup } from "./file-setup.ts";
import type { FileNote } from "./notes.ts";
import { indexSchema } from "./schema/table-schema.ts";

export function reportIgnoredOptions(
  systems: readonly ConfiguredSystem[],
  setup: FileSetup,
): readonly FileNote[] {
  const uses = setup.loads.flatMap((load) => listInapplicable({ ...setup, load }));
  const notes = uses.flatMap(([entry, , reason], index): FileNote[] => {
    // Tenants share the keys of `workload`, and one that uses a key is enough.
    const shared = uses.filter(([other]) => other?.describe("") === entry?.describe(""));
    if (entry === undefined || shared[0] !== uses[index]) return [];
    if (shared.some(([, isIgnored]) => !isIgnored)) return [];
    const describe = () => `${entry.key} has no effect, because ${reason}`;
    return [{ position: entry.describe("", "key"), describe }];
  });
  for (const system of systems) {
    const entries = setup.loads
      .flatMap((load) => listUnsupported(system, { ...setup, load }))
      .filter((entry) => entry !== undefined);
    const keys = [...new Set(entries.map(({ key }) => key))];
    if (keys.length === 0) continue;
    const describe = (names: readonly string[]) =>
      `${joinWithAnd(keys)} ${keys.length > 1 ? "have" : "has"} no effect on ${joinWithAnd(names)}`;
    notes.push({
      position: entries[0]!.describe("", "key"),
      system: system.file.heading,
      describe,
    });
  }
  return notes;
}

/** The keys that other keys can leave without an effect on any system. */
function listInapplicable({ fields, table, load }: FileSetup) {
  const { items, reads, filter, segments, attributes, sets, condition, index } = load.fields;
  const { strongReads } = load.fields;
  const { mix, sort } = load.workload;
  const hasOnlyUpdates = Object.entries(mix).every(
    ([kind, weight]) => !weight || /^(get|update|delete)$/.test(kind),
  );
  const hasOnlyReads = Object.entries(mix).every(
    ([kind, weight]) => !weight || /^(get|query|scan|transactGet)$/.test(kind),
  );
  const isEmpty = isGeneratedSortKey(sort) || items?.value === 0;
  const isOnDemand = table.capacity.mode === "on-demand";
  return [
    [items, isGeneratedSortKey(sort) && items?.value !== 0, "every put generates a new sort key"],
    [reads, !mix.get && !mix.query && !mix.scan, "the workload has no gets, queries or scans"],
    [
      strongReads,
      !mix.get && !mix.query && !mix.scan,
      "the workload has no gets, queries or scans",
    ],
    [filter, !mix.query && !mix.scan, "the workload has no queries or scans"],
    [
      attributes,
      hasOnlyUpdates && isEmpty && !(sets ?? condition ?? filter ?? index),
      "no request writes them; use put or sets",
    ],
    [segments, !mix.scan, "the workload has no scans"],
    [readTableFields(fields.table).function, hasOnlyReads && !table.expiry, "no item changes"],
    [readTableFields(fields.table).start, isOnDemand, "the table starts in on-demand mode"],
  ] as const;
}

/** Every other key of a table or an index applies only to DynamoDB, as any new key does. */
const portableTableKeys = [
  "file",
  "name",
  "partitionKey",
  "sortKey",
  "indexes",
  "regions",
  "allRegions",
];
const portableIndexKeys = ["name", "partitionKey"];

function listUnsupported(
  { file: { deployment, listed }, level }: ConfiguredSystem,
  { fields, load, actions, layout }: FileSetup,
): readonly (Entry | undefined)[] {
  const reads =
    level?.reads === undefined ? undefined : (load.fields.reads ?? load.fields.strongReads);
  const writes = level?.writes === undefined ? undefined : load.fields.writeLevel;
  if (deployment !== undefined) return [reads];
  const { unsupported = [] } = listed;
  const usesAttributes =
    !unsupported.includes("indexes") || !unsupported.includes(attributeFeatures);
  const table = readTableFields(fields.table);
  const indexKeys = (table.indexes?.items("a list", Number.POSITIVE_INFINITY) ?? [])
    .flatMap((index) => Object.values(index.fields(indexSchema)))
    .filter(({ key }) => !portableIndexKeys.includes(key));
  return [
    ...Object.values(table).filter(({ key }) => !portableTableKeys.includes(key)),
    ...(unsupported.includes("indexes") ? [table.indexes] : []),
    ...indexKeys,
    usesAttributes ? undefined : load.fields.attributes,
    ...(unsupported.includes("sort keys") ? [table.sortKey, load.fields.sortKeys] : []),
    ...actions.filter(({ kind }) => kind === "update-table").map(({ value }) => value),
    ...Object.values(layout.routers),
    load.workload.mix.scan ? load.fields.segments : undefined,
    reads,
    writes,
  ];
}
