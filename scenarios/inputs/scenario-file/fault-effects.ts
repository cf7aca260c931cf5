/** Makes sure that no entry of `faults` is silently ignored. */

import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { isOpenCrash } from "../../../sim/faults/heal.ts";
import { parseRoleName } from "../../../sim/faults/role-names.ts";
import { listFaultTargets } from "../../../sim/faults/unknown-targets.ts";
import { suggestNearest } from "../../../sim/parts/text/nearest.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import type { Assembled } from "../../engine/runner/prepare/assemble.ts";
import { listDerivedFaults } from "../../engine/runner/prepare/assemble.ts";
import { findIneffectiveFaults } from "../../engine/runner/prepare/ineffective-faults.ts";
import type { FileFault } from "./faults.ts";
import type { FileNote } from "./notes.ts";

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

export interface AssembledSystem {
  readonly heading: string;
  readonly assembled: Assembled;
}

/**
 * Rejects an entry that has no effect on any system. Returns a note for each fault that has no
 * effect on some systems, or on some of its targets.
 */
export function checkFaultEffects(
  faults: readonly FileFault[],
  systems: readonly AssembledSystem[],
  seed: number,
): readonly FileNote[] {
  const findings = systems.flatMap(({ heading, assembled }) =>
    [...findIneffectiveFaults(assembled, seed)].map(([index, reason]) => ({
      ...faults[index]!,
      heading,
      reason,
    })),
  );
  const notes = findings.map(({ entry, spec, heading, reason }) => {
    const count = (list: readonly FileFault[]) => list.filter((it) => it.entry === entry).length;
    const message = `the ${spec.kind} fault has no effect, because ${reason}`;
    const isNeverEffective = count(findings) === count(faults) * systems.length;
    if (isNeverEffective) entry.fail(`${heading}: ${message}`);
    return createNote(entry, heading, message);
  });
  return [...notes, ...systems.flatMap((system) => describeOtherRestarts(faults, system, seed))];
}

const createNote = (entry: FileFault["entry"], system: string, message: string): FileNote => ({
  position: entry.describe(""),
  system,
  describe: (names) => `${joinWithAnd(names)}: ${message}`,
});

/** After `crash: leader`, the role usually belongs to another machine when `restart: leader` comes. */
function describeOtherRestarts(
  faults: readonly FileFault[],
  { heading, assembled }: AssembledSystem,
  seed: number,
): readonly FileNote[] {
  return faults.flatMap(({ spec, entry }, index) => {
    if (spec.kind !== "restart") return [];
    const crash = faults.findIndex(
      (it) => isOpenCrash(it.spec) && it.spec.machine === spec.machine && it.spec.from < spec.from,
    );
    const restarts = listDerivedFaults(assembled, (it) => it === index);
    const [restarted] = restarts.flatMap(listFaultTargets);
    const [down] = listDerivedFaults(assembled, (it) => it === crash)
      .filter((it) => "until" in it && it.until > spec.from)
      .flatMap(listFaultTargets);
    if (restarted === undefined || down === undefined || down === restarted) return [];
    const message = `with seed ${seed}, this restarts ${restarted}, and ${down} stays down. To bring it back, write heal: ${spec.machine}`;
    return createNote(entry, heading, message);
  });
}
