/** Generates the Markdown fault reference in `docs/faults.md` from the fault definitions. */

import type { Field } from "./field.ts";
import { faultKindNames, faultKinds } from "./kinds.ts";

/** Returns two tables, one of fault kinds and one of their fields, followed by a newline. */
export const formatFaultReference = (): string =>
  [
    "| kind | what it does | source |",
    "| --- | --- | --- |",
    ...faultKindNames.map((kind) =>
      formatRow([`\`${kind}\``, faultKinds[kind].does, faultKinds[kind].source]),
    ),
    "",
    "| kind | field | unit | default | meaning |",
    "| --- | --- | --- | --- | --- |",
    ...faultKindNames.flatMap((kind) =>
      Object.entries<Field<unknown>>(faultKinds[kind].fields).map(([name, field]) =>
        formatRow([`\`${kind}\``, `\`${name}\``, field.unit, formatDefault(field), field.meaning]),
      ),
    ),
    "",
  ].join("\n");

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
