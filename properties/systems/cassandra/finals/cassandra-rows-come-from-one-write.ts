import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { Row } from "../../../../sim/systems/cassandra/rows.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listRows } from "../tracking/request-terms.ts";

/** Applies to workloads in which every write sets a whole row. */
export const cassandraRowsComeFromOneWrite = defineFinalCheck({
  name: "cassandra-rows-come-from-one-write",
  label: "rows come from one write",
  aspect: "consistency",
  violation: "rows mix columns of different writes",
  statement: "All columns of every stored row come from a single client write.",
  source: "Cassandra's manual, Dynamo page: the larger timestamp wins, column by column",

  check(world) {
    let checked = 0;
    for (const { address, state, disk } of world.instancesOf(node)) {
      const written = new Set(
        disk.flatMap((record) =>
          // Streamed rows may be merged already. A node's initial rows come from the node itself.
          record.kind === "rows" && record.from !== address
            ? []
            : listRows(record).map(({ key, row }) => formatRow(key, row)),
        ),
      );
      for (const [key, row] of state.rows) {
        checked += 1;
        if (written.has(formatRow(key, row))) continue;
        const reason = `${address} has a row that matches no single write: ${formatRow(key, row)}`;
        return { verdict: "broken", checked, reason };
      }
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no row was written" };
    return {
      verdict: "holds",
      checked,
      reason: `checked ${counted(checked, "row")}; each matches a single write`,
    };
  },
});

const formatRow = (key: string, { cells }: Row): string =>
  `${key} ${cells.map(({ column, value }) => `${column || "value"}=${value}`).join(", ")}`;
