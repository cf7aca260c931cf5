/** Decides which answers about a table can change with a value that its file does not resolve. */

import type { DescribedTable } from "./described-table.ts";
import type { TableNote, TableSetting } from "./table-note.ts";

/** "requests" covers throttling and all that follows from it, and "prices" the price of a unit. */
export type TableEffect = "requests" | "prices" | "storage" | "stream" | "ttl";

export interface TableAccess {
  /** Whether the workload has any reads and any writes. */
  readonly reads: boolean;
  readonly writes: boolean;
  /** The provisioned capacities that throttled requests, and those that decreased. Default to all. */
  readonly throttled?: readonly TableSetting[];
  readonly scaledIn?: readonly TableSetting[];
}

type Table = Pick<DescribedTable, "capacity" | "indexes" | "noteDetails" | "everywhere">;

const listSettings = ({ missing, decides = ["structure"] }: TableNote): readonly TableSetting[] =>
  missing === undefined ? [] : decides;

/** Returns the unresolved values that have one of the effects. */
export function listMissingValues(
  table: Table,
  access: TableAccess,
  effects: readonly TableEffect[],
): readonly string[] {
  const notes = (table.noteDetails ?? []).filter((note) =>
    listSettings(note).some((setting) =>
      effects.some((effect) => effect === findEffect(setting, note, table, access)),
    ),
  );
  return [...new Set(notes.map(({ missing }) => missing!))];
}

function findEffect(
  setting: TableSetting,
  { condition }: TableNote,
  { capacity, indexes, everywhere }: Table,
  { reads, writes, throttled, scaledIn }: TableAccess,
): TableEffect | undefined {
  if (setting === "stream" || setting === "ttl") return setting;
  if (setting === "table-class") return "prices";
  if (setting === "pitr" || setting === "stored") return "storage";
  if (setting === "projection") return indexes.length > 0 ? "requests" : undefined;
  const [, index, limit, direction] = /^(index-)?(max-|warm-)?([rw])cu$/.exec(setting) ?? [];
  if (direction === undefined) return "requests";
  if (index && !indexes.some(({ kind }) => kind === "global")) return undefined;
  // Warm throughput determines the partitions, which reads and writes share.
  if (limit === "warm-") return "requests";
  if (capacity.mode !== (limit ? "on-demand" : "provisioned")) return undefined;
  if (condition === "scaled-in" && scaledIn?.includes(setting) === false) return undefined;
  const isMet =
    condition === undefined ||
    (condition === "all-regions" ? everywhere : (throttled?.includes(setting) ?? true));
  if (isMet && (direction === "r" ? reads : writes)) return "requests";
  // Provisioned capacity is billed even if no request uses it.
  return limit ? undefined : "prices";
}

/** Removes from each note the settings that the user has given, which are the truthy ones. */
export function resolveSettings(
  { noteDetails }: Pick<DescribedTable, "noteDetails">,
  listGiven: (note: TableNote) => Partial<Record<TableSetting, unknown>>,
): Pick<DescribedTable, "noteDetails"> {
  const resolve = (note: TableNote): TableNote => {
    const { missing, decides: _, indexes, condition, maxUnits, ...resolved } = note;
    const given = listGiven(note);
    const decides = listSettings(note).filter((setting) => !given[setting]);
    return decides.length === 0 ? resolved : { ...note, decides };
  };
  return noteDetails ? { noteDetails: noteDetails.map(resolve) } : {};
}
