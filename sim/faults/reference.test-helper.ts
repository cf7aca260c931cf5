/** Generates the tables of `docs/generated/faults.md` from the fault definitions. */

import type { Field } from "./field.ts";
import { faultKindNames, faultKinds } from "./kinds.ts";

/** Returns two tables, one of fault kinds and one of their fields, followed by a newline. */
export const formatFaultReference = (): string =>
  [
    "| Kind | Effect | Fields | Source |",
    "| --- | --- | --- | --- |",
    ...faultKindNames.map((kind) => {
      const { description, fields, source } = faultKinds[kind];
      return formatRow([
        formatNames([kind]),
        description,
        formatNames(Object.keys(fields)),
        source,
      ]);
    }),
    "",
    "| Field | Kinds | Unit | Default | Meaning |",
    "| --- | --- | --- | --- | --- |",
    ...formatFieldRows(),
    "",
  ].join("\n");

/** Kinds that define a field alike share its row. The page describes the times and the machine. */
function formatFieldRows(): readonly string[] {
  const rows = new Map<string, { name: string; cells: string[]; kinds: string[] }>();
  for (const kind of faultKindNames) {
    for (const [name, field] of Object.entries<Field<unknown>>(faultKinds[kind].fields)) {
      if (["from", "until", "machine"].includes(name)) continue;
      const cells = [field.unit, formatDefault(field), field.meaning];
      const key = [name, ...cells].join();
      rows.set(key, { name, cells, kinds: [...(rows.get(key)?.kinds ?? []), kind] });
    }
  }
  return [...rows.values()].map(({ name, kinds, cells }) =>
    formatRow([formatNames([name]), formatNames(kinds), ...cells]),
  );
}

const formatNames = (names: readonly string[]): string =>
  names.map((name) => `\`${name}\``).join(", ");

const formatRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;

function formatDefault({ whenAbsent }: Field<unknown>): string {
  // "refused" means that the field is required, and "left-out" that it is optional and has no
  // default.
  switch (whenAbsent.kind) {
    case "refused":
      return "none (required)";
    case "left-out":
      return whenAbsent.means;
    case "default":
      return `${JSON.stringify(whenAbsent.value)} (${whenAbsent.source})`;
  }
}
