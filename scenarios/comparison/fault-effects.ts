/** Finds the faults that cannot change the columns of a comparison. */

import { findIneffectiveFaults } from "../engine/runner/prepare/ineffective-faults.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";
import { findBaseCase, withoutColumnLevels } from "./base-case.ts";
import { type Column, setUpColumn, translateColumnFaults } from "./column.ts";
import { createColumnCase } from "./column-scenario.ts";
import type { Contender } from "./contenders.ts";

/** For each column that can run, maps the position of each fault without effect to the reason. */
export function findIneffectiveColumnFaults(
  input: Scenario,
  contenders: readonly Contender[],
  seed: number,
): readonly ReadonlyMap<number, string>[] {
  const scenario = withoutColumnLevels(input);
  return contenders.flatMap((contender) => {
    try {
      const column = setUpColumn(scenario, contender);
      return column.obstacle === undefined ? [checkColumn(scenario, column, seed)] : [];
    } catch (error) {
      // The comparison reports this error, or gives it as the reason for a column of dashes.
      if (error instanceof RangeError) return [];
      throw error;
    }
  });
}

function checkColumn(scenario: Scenario, column: Column, seed: number): Map<number, string> {
  const { faults = scenario.faults, duration = scenario.duration } = findBaseCase(scenario);
  const reasons = new Map<number, string>();
  const translated = faults.flatMap((written, index) => {
    const { faults: specs, lacks } = translateColumnFaults(scenario, [written], column);
    if (specs.length === 0) reasons.set(index, `no compared database has the machine ${lacks[0]}`);
    return specs.map((spec) => ({ spec, index }));
  });
  const columnCase = { ...createColumnCase(column), faults: translated.map(({ spec }) => spec) };
  const options = { seed, changes: column.clientChanges, roles: "for-validation" } as const;
  const { assembled } = prepare({ ...scenario, duration, cases: [columnCase] }, options)[0]!;
  for (const [position, reason] of findIneffectiveFaults(assembled, seed))
    reasons.set(translated[position]!.index, reason);
  return reasons;
}
