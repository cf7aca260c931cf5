import type { Io } from "../../io.ts";
import { createProgress } from "../../terminal/progress.ts";
import { type FinishedRuns, trackFinishedRuns } from "./finished-runs.ts";
import { generateGuidedFaults } from "./guided-faults.ts";
import type { Journal } from "./journal.ts";
import { isBefore, listPlanUnits, type SweepUnit } from "./plan.ts";
import type { SweepCallbacks, SweepWorkers } from "./pool.ts";
import { formatProgressBar } from "./progress-bar.ts";
import type { RunOrder } from "./run-unit.ts";
import type { SeedLine } from "./seed-line.ts";
import { createStopFinder, isFailedRun } from "./stop-conditions.ts";
import type { SweepRequest } from "./sweep-request.ts";

export interface SweepOutcome {
  /** All finished runs, including those from before a resume, in plan order. */
  readonly lines: readonly SeedLine[];
  /** The number of runs that this invocation performed. */
  readonly fresh: number;
  /** True if no planned run remains. */
  readonly isWhole: boolean;
}

/** Performs the runs that are not yet in the journal, and appends their results to it. */
export async function scheduleRuns(
  io: Io,
  request: SweepRequest,
  journal: Journal,
  workers: SweepWorkers,
): Promise<SweepOutcome> {
  const { plan, budget = Number.POSITIVE_INFINITY, flags } = request;
  const units = listPlanUnits(plan);
  const finished = trackFinishedRuns(units, journal.before);
  const onFailure = flags.stopOnFailure === true;
  const findLastRun = createStopFinder(finished, { onFailure, plateau: plan.untilPlateau });
  const progress = createProgress(io, !flags.quiet);
  const started = io.now().getTime();
  const elapsed = (): number => io.now().getTime() - started;
  const remainingRuns = units.length - journal.before.length;
  let fresh = 0;
  let broken = 0;
  /** The earliest failure so far. Runs before it in the plan are still needed. */
  let failure: SweepUnit | undefined;
  const recordFailure = (line: SeedLine): void => {
    if (!isFailedRun(line)) return;
    broken += 1;
    if (failure === undefined || isBefore(line, failure)) failure = line;
  };
  for (const line of journal.before) recordFailure(line);
  const isOver = (): boolean => elapsed() >= budget || findLastRun() !== undefined;
  const callbacks: SweepCallbacks = {
    wants: (unit) => !isOver() && !(onFailure && failure !== undefined && isBefore(failure, unit)),
    take(line) {
      journal.append(finished.take(line));
      fresh += 1;
      recordFailure(line);
      progress.show(() => {
        const milliseconds = elapsed();
        const runsWithinBudget = Math.max(
          fresh,
          Math.round((fresh * budget) / Math.max(1, milliseconds)),
        );
        return formatProgressBar({
          done: fresh,
          of: Math.min(remainingRuns, runsWithinBudget),
          broken,
          milliseconds,
        });
      });
    },
  };
  for (const orders of listRemainingBatches(request, units, finished)) {
    if (isOver()) break;
    await workers.judgeAll(orders, callbacks);
  }
  progress.done();
  return { fresh, ...collectOutcome(units, finished, findLastRun()) };
}

/**
 * Yields the remaining runs, all at once or, in a guided search, in batches that depend on earlier
 * results. `asked` lists the requested scenarios.
 */
function* listRemainingBatches(
  { plan, asked }: SweepRequest,
  units: readonly SweepUnit[],
  finished: FinishedRuns,
): Generator<readonly RunOrder[]> {
  const coverageOption = plan.coverage === undefined ? {} : { coverage: plan.coverage };
  const isRemaining = (_: unknown, position: number): boolean =>
    finished.at(position) === undefined;
  if (!plan.guided) {
    yield units.filter(isRemaining).map((unit) => ({ ...unit, ...coverageOption }));
    return;
  }
  for (const { first, faults } of generateGuidedFaults(asked, units, finished)) {
    yield faults.flatMap((each, index) => {
      const position = first + index;
      return isRemaining(each, position)
        ? [{ ...units[position]!, ...coverageOption, faults: each }]
        : [];
    });
  }
}

/**
 * Collects the results up to `last`, the index of the run that ended the sweep early. Workers may
 * already have finished later runs. Those are dropped, so that the result does not depend on the
 * speed of the workers.
 */
function collectOutcome(
  units: readonly SweepUnit[],
  finished: FinishedRuns,
  last: number | undefined,
): Pick<SweepOutcome, "lines" | "isWhole"> {
  const range = units.slice(0, last === undefined ? units.length : last + 1);
  const lines = range.flatMap((_, position) => finished.at(position) ?? []);
  return { lines, isWhole: lines.length === range.length };
}
