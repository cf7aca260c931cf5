/** Decides which answers about a table can change with a value that its file does not resolve. */

import { type DescribedTable, listNamedConsumers } from "./described-table.ts";
import {
  consumerSettings,
  formatTableNote,
  type TableNote,
  type TableSetting,
} from "./table-note.ts";

/**
 * "requests" covers throttling and all that follows from it, and "prices" the price of a unit.
 * "stream" covers every metric of the stream, and "backlog" only its lag and backlog.
 */
export type TableEffect = "requests" | "prices" | "storage" | "stream" | "backlog" | "ttl";

/** The simulated stream. */
export interface StreamConditions {
  /** The number of open shards, which is that of the partitions. */
  readonly shards: number;
  /** The duration of a function call, in µs. */
  readonly callTime: number;
}

export interface TableAccess {
  /** Whether the workload has any reads and any writes. */
  readonly reads: boolean;
  readonly writes: boolean;
  /** The provisioned capacities that throttled requests, and those that decreased. Default to all. */
  readonly throttled?: readonly TableSetting[];
  readonly scaledIn?: readonly TableSetting[];
  /** Without it, every unresolved value of a consumer has an effect. */
  readonly stream?: StreamConditions | undefined;
}

type Table = Pick<
  DescribedTable,
  "capacity" | "indexes" | "noteDetails" | "everywhere" | "consumers" | "reader"
>;

const listSettings = ({ missing, decides = ["structure"] }: TableNote): readonly TableSetting[] =>
  missing === undefined ? [] : decides;

const isConsumerSetting = (setting: TableSetting): boolean =>
  consumerSettings.some((each) => each === setting);

export const isConsumerNote = (note: TableNote): boolean =>
  listSettings(note).some(isConsumerSetting);

/** Returns the notes of a table without those that the user's input has made obsolete. */
export function removeNotes(
  { notes = [], noteDetails = [] }: Pick<DescribedTable, "notes" | "noteDetails">,
  isObsolete: (note: TableNote) => boolean,
): Pick<DescribedTable, "notes" | "noteDetails"> {
  const sentences = noteDetails.filter(isObsolete).map(formatTableNote);
  if (sentences.length === 0) return {};
  return {
    notes: notes.filter((each) => !sentences.includes(each)),
    noteDetails: noteDetails.filter((each) => !isObsolete(each)),
  };
}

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

function findConsumerEffect(
  setting: TableSetting,
  { subject, option, limit }: TableNote,
  table: Table,
  stream: StreamConditions | undefined,
): TableEffect | undefined {
  const { parallel = 1, timeout = 0 } =
    listNamedConsumers(table).find(({ name }) => name === subject) ?? {};
  if (setting === "shards") return stream && limit === stream.shards ? undefined : "backlog";
  if (setting === "concurrency")
    return stream && (limit ?? 1) >= stream.shards * parallel ? undefined : "backlog";
  // An unresolved timeout is simulated as the shortest one.
  return option === "timeout" && stream && stream.callTime <= timeout ? undefined : "stream";
}

function findEffect(
  setting: TableSetting,
  note: TableNote,
  table: Table,
  { reads, writes, throttled, scaledIn, stream }: TableAccess,
): TableEffect | undefined {
  const { condition } = note;
  const { capacity, indexes, everywhere } = table;
  if (isConsumerSetting(setting)) return findConsumerEffect(setting, note, table, stream);
  if (setting === "stream" || setting === "ttl") return setting;
  if (setting === "table-class" || setting === "region") return "prices";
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
