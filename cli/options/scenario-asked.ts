import { cutShort } from "../../scenarios/engine/overrides/cut-short.ts";
import { mainCases } from "../../scenarios/engine/overrides/main-cases.ts";
import { underAnotherLoad } from "../../scenarios/engine/overrides/under-another-load.ts";
import { underOtherFaults } from "../../scenarios/engine/overrides/under-other-faults.ts";
import {
  byPriorities,
  underRandomFaults,
} from "../../scenarios/engine/overrides/under-random-faults.ts";
import { underToldLoad } from "../../scenarios/engine/overrides/workload-overrides.ts";
import { mapScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import {
  type TableQuantities,
  withQuantities,
} from "../../scenarios/inputs/workload/table-quantities.ts";
import { flagOf, readTold } from "../../scenarios/inputs/workload/told-load.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import type { Asked } from "../run-store/replay-command.ts";
import type { GivenTable } from "../run-store/stored-table.ts";
import { UsageError, withUsageErrors } from "../usage-error.ts";

type AskedOptions = Partial<
  Pick<Asked, "mainOnly" | "for" | "weather" | "schedule" | "pct" | "table" | "load" | "workload">
>;

/**
 * The scenario as it was asked for: without its control runs, cut short, under other faults or
 * random ones, under another load.
 *
 * @throws UsageError when nothing of it is left
 */
export function scenarioAsked(scenario: Scenario, options: AskedOptions): Scenario {
  const { schedule, table, load, workload, for: length } = options;
  if (
    scenario.generate !== undefined &&
    (schedule ?? table ?? load ?? workload ?? length) !== undefined
  ) {
    throw new UsageError(
      `${scenario.name} draws its own machines, workload and length for each seed: expected no fault file, workload flag or --for`,
    );
  }
  return mapScenario(scenario, (each) => applyOptions(each, options));
}

function applyOptions(
  scenario: Scenario,
  { mainOnly, for: length, weather, schedule, pct, table, load, workload }: AskedOptions,
): Scenario {
  const own = mainOnly ? mainCases(scenario) : scenario;
  let asked = own;
  const told = withUsageErrors(() => readTold(load ?? {}));
  if (table !== undefined || hasAny(told.table)) asked = aboutTable(asked, table, told.table);
  if (hasAny(told.load)) asked = inSentences(() => underToldLoad(asked, told.load));
  if (workload !== undefined) asked = underAnotherLoad(asked);
  if (schedule !== undefined) asked = underOtherFaults(asked, schedule.faults);
  // First the length: faults are drawn within the load that there is.
  if (length !== undefined) asked = cutShort(asked, parseLength(length));
  if (weather !== undefined) asked = underRandomFaults(asked, weather);
  if (pct !== undefined) asked = byPriorities(asked, pct);
  // Its answer is about its own load and faults.
  const { answer: _, ...changed } = asked;
  if (asked.cases.length > 0) return asked === own ? own : changed;
  throw new UsageError(`${scenario.name} has control runs alone: expected a case that is to hold`);
}

const hasAny = (told: object): boolean => Object.keys(told).length > 0;

function aboutTable(
  asked: Scenario,
  table: GivenTable | undefined,
  quantities: TableQuantities,
): Scenario {
  const { name, about } = asked;
  if (about !== undefined) {
    return inSentences(() => about(withQuantities(table?.described ?? {}, quantities)));
  }
  // A scenario of its own knows whether it has transactions.
  if (table === undefined && Object.keys(quantities).join() === "transactions") return asked;
  const flag = table === undefined ? flagOf(Object.keys(quantities)[0]!) : "--table";
  throw new UsageError(`${name} has tables of its own: expected my-table with ${flag}`);
}

/** A RangeError is a sentence about what somebody gave. */
function inSentences(work: () => Scenario): Scenario {
  try {
    return work();
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

/** The virtual length of `--for`. */
export function parseLength(text: string): NonNullable<ReturnType<typeof parseDuration>> {
  const length = parseDuration(text);
  if (length !== undefined && length > 0) return length;
  throw new UsageError(`--for is "${text}": expected a virtual length of time such as 5s or 500ms`);
}
