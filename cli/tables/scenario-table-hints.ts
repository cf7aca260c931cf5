/** `--parameter` sets only the file of `--table`, so a scenario file's table needs other hints. */

import type { DescribedTable } from "../../scenarios/engine/described-table.ts";

const replacements: readonly (readonly [RegExp, string])[] = [
  [/ or with --parameter, or pass the output/, ", or use the output"],
  [/set it with --parameter \S+, or pass the output/, "use the output"],
  [/ \(--parameter NAME=VALUE sets one that the file declares\)/, ""],
  [
    /with --parameter (.*), or select the logical ID, as in --table /,
    "with the default $1, or select the logical ID, as in table: ",
  ],
  [/\(--parameter .*=VALUE\)/, "(write it in the table file)"],
];

export const adaptHints = (text: string): string =>
  replacements.reduce((result, [hint, other]) => result.replace(hint, other), text);

/** Changes the table in place, because its masked names are registered by its identity. */
export function adaptNoteHints(table: DescribedTable): DescribedTable {
  for (const note of table.noteDetails ?? [])
    if (note.missing) Object.assign(note, { missing: adaptHints(note.missing) });
  return table;
}
