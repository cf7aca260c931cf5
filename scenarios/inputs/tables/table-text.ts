import { bytesText, countText, plainText } from "../../../properties/number-text.ts";
import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
} from "../../engine/described-table.ts";

/** What was understood of a table, a line for it and one for each of its indexes. */
export function tableLines(table: DescribedTable): readonly string[] {
  const { name, bytes, stream, expiry, regions, strong, indexes } = table;
  const facts = [
    `key ${keysText(table)}`,
    capacityText(table.capacity),
    ...(bytes === undefined || bytes === 0 ? [] : [`${bytesText(bytes)} stored`]),
    ...(stream === undefined ? [] : [`stream of ${stream.replaceAll("-", " ")}`]),
    ...(expiry === undefined ? [] : [`items expire by ${expiry}`]),
    ...(regions === undefined ? [] : [`${strong ? "strong over" : "in"} ${regions.join(", ")}`]),
  ];
  return [`${name}: ${facts.join("; ")}`, ...indexes.map(indexText)];
}

function indexText(index: DescribedIndex): string {
  const { name, kind, projection, capacity } = index;
  const shown =
    typeof projection === "string" ? projection.replace("-", " ") : projection.join(", ");
  const units = capacity === undefined ? "" : `; ${capacityText(capacity)}`;
  return `${kind} index ${name}: key ${keysText(index)}; shows ${shown || "keys only"}${units}`;
}

const keysText = ({
  partitionKey,
  sortKey,
}: Pick<DescribedIndex, "partitionKey" | "sortKey">): string =>
  [partitionKey ?? "of the table", sortKey].filter((key) => key !== undefined).join(", ");

function capacityText(capacity: DescribedCapacity): string {
  const { mode, read, write, scaling, maxRead, maxWrite, warmRead, warmWrite } = capacity;
  const pair = (what: string, reads: number | undefined, writes: number | undefined): string =>
    reads === undefined && writes === undefined
      ? ""
      : `, ${what}${[[reads, "read"] as const, [writes, "write"] as const]
          .flatMap(([units, of]) => (units === undefined ? [] : [`${countText(units)} ${of}`]))
          .join(" and ")} units a second`;
  const bought =
    mode === "provisioned" ? pair("", read, write) : pair("at most ", maxRead, maxWrite);
  const scaled = (["read", "write"] as const).flatMap((kind) => {
    const policy = scaling?.[kind];
    if (policy === undefined) return [];
    const { least, most, target = 0.7 } = policy;
    return `, ${kind} units scaled from ${countText(least)} to ${countText(most)} at ${plainText(target * 100)} % use`;
  });
  return `${mode.replace("-", " ")}${bought}${scaled.join("")}${pair("warm for ", warmRead, warmWrite)}`;
}
