import type { Stored } from "../../kernel/system.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { readUnits, writeUnits } from "../../parts/capacity-units.ts";
import { sortBytes } from "../item-key.ts";
import { attributeBytes, drawAttributes } from "../workload/attributes.ts";
import { isMade } from "../workload/sort-keys.ts";
import { likeliestKeys } from "../workload/transactions.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type RecordedWorkload,
  type Workload,
} from "../workload/workload.ts";

/**
 * What a recorded load presupposes: a key that is not created by its first request was there, with the
 * size that the log gives it. A size of nothing says that there was no item.
 */
export function storedBefore(workload: Workload | undefined): readonly Stored[] {
  if (workload === undefined) return [];
  if (!isRecorded(workload)) return workload.finds ? likeliestItems(workload) : [];
  const { log } = workload.arrivals;
  if (log.calls !== undefined) return storedBefore(workload.original);
  const { table } = workload;
  const met = new Set<number>();
  const stored: Stored[] = [];
  log.keys.forEach((key, entry) => {
    if (met.has(key)) return;
    met.add(key);
    const operation = log.operations[entry];
    const bytes = log.bytes[entry] ?? 0;
    if (operation === "put" || operation === "put-if-absent" || bytes === 0) return;
    const name = log.keyNames[key]!;
    stored.push({ key: name, value: 0, bytes, ...(table === undefined ? {} : { table }) });
  });
  return stored;
}

/** Unless somebody says how many: each takes some memory on three disks. */
const usualItems = 20_000;

/** Those that a drawn load asks for most, each as large as it writes them. */
function likeliestItems(workload: DrawnWorkload): readonly Stored[] {
  const { keyBytes, valueBytes, sort, table, finds } = workload;
  const most = typeof finds === "number" ? finds : usualItems;
  if (isMade(sort)) return [];
  const sorts = sort?.kind === "drawn" ? Math.min(sort.of, most) : 0;
  const names = likeliestKeys(workload, Math.ceil(most / Math.max(1, sorts)));
  return names.flatMap((key): readonly Stored[] => {
    const item = { key, value: 0, bytes: (keyBytes ?? key.length) + valueBytes };
    const placed = table === undefined ? item : { ...item, table };
    if (sort === undefined) return [withAttributes(placed, workload)];
    return Array.from({ length: sorts }, (_, of) =>
      withAttributes({ ...placed, sort: of, bytes: item.bytes + sortBytes(of) }, workload),
    );
  });
}

/** As if it were written at the start; but of what an index is by it has nothing. */
function withAttributes(item: Stored, { attributes = [] }: DrawnWorkload): Stored {
  const known = attributes.filter(({ unindexed }) => unindexed === true);
  if (known.length === 0) return item;
  const choices = known.map((choice) => ({ ...choice, stays: true }));
  const drawn = drawAttributes(item, choices, () => 0, 0 as LocalTime);
  return { ...item, attributes: drawn, bytes: item.bytes + attributeBytes(drawn) };
}

/**
 * The highest load that the table has had, in units a second: that of the log's busiest minute at its
 * own speed, for a log is of a table that served it.
 */
export function peakBefore({ arrivals: { log }, reads }: RecordedWorkload): Units {
  const length = (log.times.at(-1) ?? 0) / 1e6;
  const span = Math.min(60, Math.max(1, Math.ceil(length)));
  const peak: Units = { read: 0, write: 0 };
  let current: Units = { read: 0, write: 0 };
  let minute = 0;
  log.operations.forEach((operation, entry) => {
    const at = Math.floor((log.times[entry] ?? 0) / 60e6);
    if (at !== minute) current = { read: 0, write: 0 };
    minute = at;
    const bytes = log.bytes[entry] ?? 0;
    if (operation === "get") {
      const consistency = log.consistencies?.[entry] ?? (reads === "eventual" ? reads : "strong");
      current.read += readUnits(bytes, consistency) / span;
    } else current.write += writeUnits(0, bytes) / span;
    peak.read = Math.max(peak.read, current.read);
    peak.write = Math.max(peak.write, current.write);
  });
  return { read: Math.ceil(peak.read), write: Math.ceil(peak.write) };
}

interface Units {
  read: number;
  write: number;
}
