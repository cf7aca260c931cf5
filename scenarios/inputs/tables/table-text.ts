import { bytesText, countText, plainText } from "../../../properties/number-text.ts";
import {
  averageItemBytes,
  type DescribedCapacity,
  type DescribedIndex,
  type DescribedTable,
} from "../../engine/described-table.ts";

/** Describes a parsed table, with one line for the table, one for each index and one for each note. */
export function formatTableLines(table: DescribedTable): readonly string[] {
  const { name, bytes, stream, expiry, regions, strong, indexes, notes = [] } = table;
  const itemBytes = averageItemBytes(table);
  const facts = [
    `key ${formatKeys(table)}`,
    formatCapacity(table.capacity),
    ...(bytes === undefined || bytes === 0 ? [] : [`${bytesText(bytes)} stored`]),
    ...(itemBytes === undefined ? [] : [`mean item size ${bytesText(itemBytes)} (--item-bytes)`]),
    ...(table.tableClass === undefined ? [] : ["Standard-IA table class"]),
    ...(stream === undefined ? [] : [`stream with ${stream.replaceAll("-", " ")}`]),
    ...(expiry === undefined ? [] : [`TTL attribute ${expiry}`]),
    ...(regions === undefined
      ? []
      : [`${strong ? "strongly consistent across" : "in"} ${regions.join(", ")}`]),
  ];
  return [
    `${name}: ${facts.join("; ")}`,
    ...indexes.map(formatIndex),
    ...describeCoverage(table),
    ...notes,
  ];
}

/** A definition does not say whether an index is sparse, unless the index uses only table keys. */
function describeCoverage({ partitionKey, sortKey, indexes }: DescribedTable): readonly string[] {
  const isTableKey = (key: string | undefined) => [undefined, partitionKey, sortKey].includes(key);
  const names = indexes
    .filter((index) => index.coverage === undefined)
    .filter((index) => !isTableKey(index.partitionKey) || !isTableKey(index.sortKey))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [`Assumed that every item is in ${names.join(", ")} (--index-coverage).`];
}

function formatIndex(index: DescribedIndex): string {
  const { name, kind, projection, capacity, bytes, coverage } = index;
  const size = bytes ? `; ${bytesText(bytes)} stored` : "";
  const sparse =
    coverage === undefined
      ? ""
      : `; holds ${plainText(coverage * 100)} % of items (--index-coverage)`;
  const projected =
    typeof projection === "string" ? projection.replace("-", " ") : projection.join(", ");
  const units = capacity === undefined ? "" : `; ${formatCapacity(capacity)}`;
  return `${kind} index ${name}: key ${formatKeys(index)}; projection ${projected || "keys only"}${units}${size}${sparse}`;
}

const formatKeys = ({
  partitionKey,
  sortKey,
}: Pick<DescribedIndex, "partitionKey" | "sortKey">): string =>
  [partitionKey ?? "the table's partition key", sortKey]
    .filter((key) => key !== undefined)
    .join(", ");

function formatCapacity(capacity: DescribedCapacity): string {
  const { mode, read, write, scaling, maxRead, maxWrite, warmRead, warmWrite } = capacity;
  const formatPair = (
    prefix: string,
    reads: number | undefined,
    writes: number | undefined,
  ): string =>
    reads === undefined && writes === undefined
      ? ""
      : `, ${prefix}${[[reads, "read"] as const, [writes, "write"] as const]
          .flatMap(([units, of]) => (units === undefined ? [] : [`${countText(units)} ${of}`]))
          .join(" and ")} units per second`;
  const throughput =
    mode === "provisioned"
      ? formatPair("", read, write)
      : formatPair("at most ", maxRead, maxWrite);
  const scaled = (["read", "write"] as const).flatMap((kind) => {
    const policy = scaling?.[kind];
    if (policy === undefined) return [];
    const { least, most, target = 0.7 } = policy;
    return `, ${kind} capacity auto scaled from ${countText(least)} to ${countText(most)} at ${plainText(target * 100)} % utilization`;
  });
  return `${mode.replace("-", " ")}${throughput}${scaled.join("")}${formatPair("warm throughput ", warmRead, warmWrite)}`;
}
