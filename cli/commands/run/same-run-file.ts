import { planRun } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import {
  listSettleTimes,
  writeControlValues,
} from "../../../scenarios/scenario-file/control-values.ts";

/** Like `writeControlValues`, but returns undefined if no file gives the same run as the changes. */
export async function writeSameRun(
  text: string,
  scenario: Scenario,
  changes: Readonly<Record<string, string>>,
  parse: (text: string) => Promise<Scenario>,
  seed?: number,
): Promise<string | undefined> {
  const hash = (each: Scenario, settings = {}) =>
    planRun(each, { seed: seed ?? 1, settings, mode: "fast", record: false }).configHash;
  try {
    for (const values of [changes, { ...changes, ...listSettleTimes(scenario) }]) {
      const written = writeControlValues(text, scenario, values, seed);
      if (hash(await parse(written)) === hash(scenario, changes)) return written;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return undefined;
}
