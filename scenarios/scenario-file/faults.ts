/** Reads `faults`, and remembers the entry that each fault comes from. */

import { readTimeline } from "../../sim/faults/read-schedule.ts";
import { parseRoleName } from "../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { suggestNearest } from "../../sim/parts/text/nearest.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { isObject } from "../inputs/parsing.ts";
import { type Entry, readStandalone } from "./entry.ts";
import { limits } from "./limits.ts";

export interface FileFault {
  readonly spec: FaultSpec;
  readonly entry: Entry;
}

export function readFaultTimeline(list: Entry | undefined) {
  const example = "{at: 10s, crash: leader, for: 5s}";
  const entries = list?.items(`a list of faults, such as [${example}]`, limits.faults) ?? [];
  for (const entry of entries) {
    entry.rejectMissingSpace();
    if (!isObject(entry.value)) entry.expected(`a fault such as ${example}`);
  }
  const { faults, lateHeals } = readTimeline(
    entries.map(({ value }) => value),
    (index, work) => {
      const entry = entries[index]!;
      const read = () => entry.attempt(work);
      return "heal" in Object(entry.value) ? read() : readStandalone(read);
    },
  );
  return {
    faults: faults.map(({ spec, index }): FileFault => ({ spec, entry: entries[index]! })),
    lateHeals: lateHeals.map(({ text }) => text),
  };
}

/** A database that stores an index with its data cannot tell whether the file has that index. */
export function rejectMissingIndexes(faults: readonly FileFault[], table: DescribedTable): void {
  const indexes = table.indexes.map(({ name }) => name);
  for (const { spec, entry } of faults) {
    for (const target of listFaultTargets(spec)) {
      const role = parseRoleName(target);
      if (role?.kind !== "index-leader" && role?.kind !== "index-leaders") continue;
      const start = `the fault refers to "${target}", but the table has no`;
      if (indexes.length === 0) {
        entry.failAt(
          [target],
          `${start} index: expected leader, or a line such as table: {indexes: [{name: by-state, partitionKey: state}]}`,
        );
      }
      if (role.index !== undefined && !indexes.includes(role.index))
        entry.failAt([target], `${start} such index; ${suggestNearest(role.index, indexes)}`);
    }
  }
}
