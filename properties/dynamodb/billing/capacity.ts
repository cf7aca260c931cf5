/** What tables have bought or, on demand, would have to buy. */

import type { RatesChanged } from "../../../sim/systems/dynamodb/admission/messages.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import type { BoughtCapacity } from "../../bills.ts";
import type { Consumption, Tables } from "./consumption.ts";
import { paidCopies } from "./paid-copies.ts";

/** What auto scaling aims at unless told otherwise: so many percent of what is bought are used. */
const target = 70;

/** The least that a table or an index can buy. */
const least = 1;

/** What a table was changed to, and when, in µs from the start. */
export interface Changed extends Pick<RatesChanged, "table" | "rates"> {
  readonly at: number;
}

interface Course {
  /** In the order of time. */
  readonly changes: readonly Changed[];
  /** µs of the load. */
  readonly length: number;
}

const unchanged: Course = { changes: [], length: 0 };

/** Units a second, the mean over the load where auto scaling or anybody else changed them. */
export function capacityOf(
  tables: Tables,
  busiest: Consumption["busiest"],
  course: Course = unchanged,
): BoughtCapacity {
  const sum = { read: 0, write: 0 };
  const modes = new Set<TableSpec["capacity"]["mode"]>();
  for (const table of tables.values()) {
    const { capacity } = table;
    modes.add(capacity.mode);
    for (const copy of copiesIn(tables, table)) {
      const needed = neededFor(busiest.get(copy));
      const { read, write } = meanOf(
        capacity.mode === "provisioned" ? capacity : needed,
        needed,
        table.name,
        course,
      );
      sum.read += read;
      sum.write += write;
    }
  }
  const basis = modes.size > 1 ? "both" : modes.has("provisioned") ? "bought" : "needed";
  return { ...sum, basis };
}

interface Rates {
  readonly read: number;
  readonly write: number;
}

/** While the table is on demand, what it would need. */
function meanOf(first: Rates, needed: Rates, table: string, { changes, length }: Course): Rates {
  const own = changes.filter((change) => change.table === table && change.at < length);
  if (own.length === 0) return first;
  const parts = [
    { at: 0, rates: first },
    ...own.map(({ at, rates }) => ({ at, rates: rates.onDemand ? needed : rates })),
  ];
  const sum = { read: 0, write: 0 };
  for (const [index, { at, rates }] of parts.entries()) {
    const share = ((parts[index + 1]?.at ?? length) - at) / length;
    sum.read += rates.read * share;
    sum.write += rates.write * share;
  }
  return sum;
}

/** Indexes of a table with several copies are wherever it is. */
function copiesIn(tables: Tables, { name }: TableSpec): readonly string[] {
  const table = tables.get(name.split("/")[0]!);
  if (table === undefined || table.name === name) return paidCopies(tables.get(name)!);
  return paidCopies(table).map((copy) => copy.replace(table.name, name));
}

function neededFor({ read, write } = { read: 0, write: 0 }) {
  const units = (used: number): number => Math.max(least, Math.ceil((used * 100) / target));
  return { read: units(read), write: units(write) };
}
