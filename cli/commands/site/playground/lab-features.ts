/** The playground controls that add a GSI or a hot key. Each changes several scenario keys. */

import type { KeyChange, KeyEdit, LabControl } from "../../../../reports/browser/lab-protocol.ts";
import { isObject } from "../../../../scenarios/inputs/parsing.ts";
import type { FileSetup } from "../../../../scenarios/scenario-file/file-setup.ts";
import { findListedSystem } from "../../../../scenarios/systems/registry/databases.ts";
import { computeMaxItemSize } from "../../../../sim/client/workload/value-size.ts";
import { writeUnits } from "../../../../sim/parts/items/capacity-units.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";
import { countText } from "../../../../sim/parts/text/number-text.ts";
import type { LabFile } from "./lab-file.ts";

/** Expands an edit of the GSI or hot key control into key changes. Other edits are unchanged. */
export function expandEdit(edit: KeyEdit, file: LabFile): KeyEdit {
  if (edit.kind !== "set") return edit;
  if (edit.control === "index")
    return { kind: "keys", changes: listIndexChanges(file, edit.value !== "") };
  if (edit.control !== "hot-key") return edit;
  return { kind: "keys", changes: listHotKeyChanges(file.setup, Number(edit.value)) };
}

const toWorkloadChanges = (values: object): readonly KeyChange[] =>
  Object.entries(values).map(([name, value]) => [["workload", name], value]);

/** Returns the workload's values in the file's syntax, with defaults for the omitted keys. */
export function listWorkloadValues({ fields, load }: FileSetup) {
  const { arrivals, mix, keys, reads, finds: initialItems } = load.workload;
  const explicitValues = isObject(fields.workload?.value) ? fields.workload.value : {};
  const keyCount = "keys" in keys ? keys.keys : undefined;
  return {
    rate: `${"perSecond" in arrivals && arrivals.perSecond}/s`,
    ...(explicitValues.requests === undefined && { writes: `${Math.round(mix.put * 100)}%` }),
    keys: keys.kind === "zipf" ? `zipf:${keys.exponent}:${keyCount}` : keyCount,
    reads,
    itemBytes: `${computeMaxItemSize(load.workload)}B`,
    ...(!initialItems && { items: 0 }),
    ...explicitValues,
  };
}

const addedIndex = { partitionKey: "state" };

export function createIndexControl({ fields, table }: FileSetup, system: string): LabControl {
  const isFleet = system === "dynamodb";
  if (!isFleet && findListedSystem(system)?.unsupported?.includes("indexes"))
    return { value: "", options: [], reason: "no secondary indexes" };
  const declaredIndexes = isObject(fields.table?.value) ? fields.table.value.indexes : undefined;
  const names = table.indexes
    .filter(({ kind, addedAt }) => declaredIndexes && kind === "global" && addedAt === undefined)
    .map(({ name }) => name);
  const label = `${names.join(", ") || `by-${addedIndex.partitionKey}`}${isFleet ? "" : " (synchronous)"}`;
  return {
    value: names.length === 0 ? "" : "on",
    options: [
      ["", "none"],
      ["on", label],
    ],
  };
}

/** Adds a GSI or removes all GSIs. `table` stays, because it determines the workload's defaults. */
function listIndexChanges(file: LabFile, isEnabled: boolean): readonly KeyChange[] {
  const { table } = file.setup.fields;
  if (table === undefined && !isEnabled) return [];
  const { indexes = [] } = (table?.value ?? {}) as { indexes?: readonly object[] };
  const localIndexes = indexes.filter((index) => !("partitionKey" in index));
  const newIndexes = isEnabled ? [...localIndexes, addedIndex] : localIndexes;
  return [
    ...(table === undefined ? listDefaults(file) : []),
    [["table", "indexes"], newIndexes.length === 0 ? undefined : newIndexes],
    ...choosePicture(file.setup, "lag", isEnabled),
  ];
}

/** Lists the defaults of a file without `table`, which would change if they were not written out. */
function listDefaults({ scenario, setup }: LabFile): readonly KeyChange[] {
  const { fields, load, table } = setup;
  const hasOwnReadLevels = scenario.cases.every(({ column }) => column?.level?.reads !== undefined);
  const missing = Object.entries(listWorkloadValues(setup)).filter(
    ([name]) => !(name in load.fields) && !(name === "reads" && hasOwnReadLevels),
  );
  const changes = [...toWorkloadChanges(Object.fromEntries(missing))];
  if ((fields.duration ?? load.fields.length) === undefined)
    changes.push([["duration"], formatDuration(load.duration)]);
  if (table.sortKey !== undefined) changes.push([["table", "sortKey"], table.sortKey]);
  return changes;
}

function choosePicture(
  { fields }: FileSetup,
  name: string,
  isEnabled: boolean,
): readonly KeyChange[] {
  if (isEnabled) return [[["picture"], name]];
  return fields.picture?.value === name ? [[["picture"]]] : [];
}

const hotShare = 0.9;
const maxItemKilobytes = 400;

/** Returns the peak rate of puts, which are the only writes unless the file lists its requests. */
function computePutRate({ load: { workload } }: FileSetup): number {
  const { arrivals, mix, batch = 1 } = workload;
  const total = Object.values(mix).reduce((sum, weight) => sum + weight, 0);
  return "perSecond" in arrivals ? (arrivals.perSecond * batch * mix.put) / total : 0;
}

/** The value is the WCU that the hot key's puts need, to two significant digits. */
export function createHotKeyControl(setup: FileSetup, system: string): LabControl {
  if (system !== "dynamodb") return { value: "", options: [], reason: "no throughput limits" };
  const { workload } = setup.load;
  const share = workload.keys.kind === "hot-spot" ? workload.keys.share : 0;
  const wcu = share * computePutRate(setup) * writeUnits(0, computeMaxItemSize(workload));
  const value = share === 0 ? "" : String(Number(wcu.toPrecision(2)));
  const choices = [...new Set(["", "500", "3000", value])].sort((one, other) => +one - +other);
  const label = (choice: string) => (choice === "" ? "none" : `${countText(Number(choice))} WCU`);
  return { value, options: choices.map((choice) => [choice, label(choice)]) };
}

/**
 * Sends most requests to one key, with items that are large enough to need this many WCU. Large
 * items cost no more to simulate than small ones, whereas a higher rate would.
 *
 * @param wcu 0 restores uniform keys and the default item size
 */
function listHotKeyChanges(setup: FileSetup, wcu: number): readonly KeyChange[] {
  const keyCount = String(listWorkloadValues(setup).keys).split(":").at(-1);
  const picture = choosePicture(setup, "throttling", wcu > 0);
  if (wcu === 0)
    return [...toWorkloadChanges({ keys: keyCount, itemBytes: undefined }), ...picture];
  const hasEnoughPuts = hotShare * computePutRate(setup) * maxItemKilobytes >= wcu;
  const putRate = hasEnoughPuts ? computePutRate(setup) : 20;
  const changes = {
    ...(!hasEnoughPuts && { rate: `${putRate}/s`, writes: "100%", requests: undefined }),
    keys: `hot:${hotShare}:${keyCount}`,
    itemBytes: `${Math.max(1, Math.round(wcu / (hotShare * putRate)))}KB`,
  };
  return [...toWorkloadChanges(changes), ...picture];
}
