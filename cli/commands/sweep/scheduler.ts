import { createCoverageGuide } from "../../../scenarios/engine/guided-search/guide.ts";
import { countOf, countText, plainText } from "../../../sim/parts/text/number-text.ts";
import { compactLine, type SeedLine } from "../../formats/seed-line.ts";
import {
  isBefore,
  listPlanUnits,
  type SweepUnit,
  type UnitList,
} from "../../formats/sweep-plan.ts";
import { formatStoredVersion } from "../../process/version.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { formatTimeLeft } from "../../terminal/progress-text.ts";
import { type FinishedRuns, trackFinishedRuns } from "./finished-runs.ts";
import { identifyRun, type Journal, type VersionProgress } from "./journal.ts";
import type { RunOrder } from "./run-unit.ts";
import type { ScheduledSweep } from "./sweep-request.ts";
import type { SweepCallbacks, SweepWorkers } from "./sweep-workers.ts";

export interface SweepOutcome {
  /** All finished runs, including those from before a resume, in plan order. */
  readonly lines: readonly SeedLine[];
  /** The number of runs that this invocation performed. */
  readonly newRunCount: number;
  /** True if no planned run remains. */
  readonly isComplete: boolean;
  /** True if the sweep was to stop at its first failure, and found one. */
  readonly stoppedAtFailure: boolean;
}

export interface SweepListener {
  /** Ends the sweep, and abandons the runs in progress. */
  readonly interruption: AbortSignal;
  /**
   * Returns the text to print for a finished run. Runs are reported in plan order, so the text does
   * not depend on the speed of the workers.
   */
  describeRun(line: SeedLine): string;
  print(text: string): void;
}

/** Performs the runs that are not yet in the journal, and appends their results to it. */
export async function scheduleRuns(
  io: Io,
  request: ScheduledSweep,
  journal: Journal | undefined,
  workers: Pick<SweepWorkers, "runAll">,
  { interruption, describeRun, print }: Partial<SweepListener> = {},
): Promise<SweepOutcome> {
  const { plan, budget = Number.POSITIVE_INFINITY, flags } = request;
  const units = listPlanUnits(plan);
  const earlierRuns = journal?.earlierRuns ?? [];
  const otherVersion = journal?.otherVersion;
  if (otherVersion) {
    io.err.write(
      `quorate: note: continuing a sweep of ${printable(formatStoredVersion(otherVersion))}; the models and checks have changed, so this version repeats its ${countOf(otherVersion.verdicts.size, "finished run")}\n`,
    );
  }
  const finished = trackFinishedRuns(units, earlierRuns);
  const onFailure = flags.stopOnFailure === true;
  const findStoppingRunIndex = createStopFinder(finished, {
    onFailure,
    plateau: plan.untilPlateau,
  });
  const started = io.now().getTime();
  const elapsed = (): number => io.now().getTime() - started;
  const remainingRuns = units.length - earlierRuns.length;
  let newRunCount = 0;
  let failedRunCount = 0;
  /** With --stop-on-failure, the runs before this one in the plan are still needed. */
  let earliestFailure: SweepUnit | undefined;
  const recordFailure = (line: SeedLine): void => {
    if (!isFailedRun(line)) return;
    failedRunCount += 1;
    if (earliestFailure === undefined || isBefore(line, earliestFailure)) earliestFailure = line;
  };
  for (const line of earlierRuns) recordFailure(line);
  let reportedCount = 0;
  const reportFinishedRuns = (): void => {
    const last = findStoppingRunIndex() ?? units.length;
    for (; reportedCount <= last && finished.at(reportedCount) !== undefined; reportedCount += 1) {
      const text = describeRun?.(finished.at(reportedCount)!);
      if (text) print?.(text);
    }
  };
  reportFinishedRuns();
  const showBar = (): void => {
    if (io.showProgress === undefined) return;
    const milliseconds = elapsed();
    const total = Math.min(remainingRuns, countRunsWithin(budget, newRunCount, milliseconds));
    io.showProgress(
      formatProgressBar({ done: newRunCount, total, broken: failedRunCount, milliseconds }),
    );
  };
  // The number of runs that fit into a time budget is unknown until one has finished.
  if (!Number.isFinite(budget)) io.showProgress?.(`0 of ${countOf(remainingRuns, "run")}`);
  const isOver = (): boolean =>
    interruption?.aborted || elapsed() >= budget || findStoppingRunIndex() !== undefined;
  const callbacks: SweepCallbacks = {
    shouldStart: (unit) =>
      !isOver() && !(onFailure && earliestFailure !== undefined && isBefore(earliestFailure, unit)),
    onResult(line) {
      const recorded = finished.record(compactLine(line));
      journal?.append(recorded);
      newRunCount += 1;
      recordFailure(line);
      reportFinishedRuns();
      showBar();
    },
  };
  for (const orders of listRemainingBatches(request, units, finished)) {
    if (isOver()) break;
    await workers.runAll(orders, callbacks, interruption);
  }
  io.showProgress?.();
  // Workers may have finished runs after the one that ended the sweep. Those are dropped, so that
  // the result does not depend on the speed of the workers.
  const needed = (findStoppingRunIndex() ?? units.length - 1) + 1;
  const lines: SeedLine[] = [];
  for (let at = 0; at < needed && lines.length < earlierRuns.length + newRunCount; at += 1) {
    const line = finished.at(at);
    if (line !== undefined) lines.push(line);
  }
  if (otherVersion) io.err.write(formatChangedVerdicts(otherVersion, lines));
  const stoppedAtFailure = onFailure && lines.some(isFailedRun);
  return { newRunCount, lines, isComplete: lines.length === needed, stoppedAtFailure };
}

function formatChangedVerdicts(
  { version, verdicts }: VersionProgress,
  lines: readonly SeedLine[],
): string {
  const getEarlier = (line: SeedLine) => verdicts.get(identifyRun(line)) ?? line.verdict;
  const changed = lines.filter((line) => getEarlier(line) !== line.verdict);
  const [first] = changed;
  if (first === undefined) return "";
  const example = `seed ${first.seed} of ${first.scenario}, from ${getEarlier(first)} to ${first.verdict}`;
  return `quorate: note: ${printable(`the verdict of ${countOf(changed.length, "run")} changed since version ${version}, such as ${example}`)}\n`;
}

/** Estimates how many runs fit into the time budget, at the rate so far. */
const countRunsWithin = (budget: number, runs: number, milliseconds: number): number =>
  Math.max(runs, Math.round((runs * budget) / Math.max(1, milliseconds)));

/**
 * Faults are chosen for this many runs at a time, based on the coverage of all earlier runs. This
 * makes the search independent of the number of workers, and workers rarely wait for each other.
 */
const guidedBatchSize = 16;

/** Each thread holds a copy of the batch. */
const maxBatchSize = 50_000;

/** A timed search plans far more runs than it performs, and it often ends after a few. */
const firstTimedBatchSize = 1_000;

/** Yields the remaining runs. Each batch must finish before the next is drawn. */
function* listRemainingBatches(
  { plan: { guided, coverage }, requested, isOpenEnded }: ScheduledSweep,
  units: UnitList,
  finished: FinishedRuns,
): Generator<readonly RunOrder[]> {
  const guides = new Map(guided && requested.map((each) => [each.name, createCoverageGuide(each)]));
  const laterSize = guided ? guidedBatchSize : maxBatchSize;
  let size = isOpenEnded && !guided ? firstTimedBatchSize : laterSize;
  for (let first = 0; first < units.length; first += size, size = laterSize) {
    const orders = Array.from({ length: Math.min(size, units.length - first) }, (_, index) => {
      const unit = units.at(first + index)!;
      const faults = guides.get(unit.scenario)?.faultsFor(unit.seed);
      return { ...unit, ...(coverage && { coverage }), ...(faults && { faults }) };
    });
    yield orders.filter((_, index) => finished.at(first + index) === undefined);
    for (const [index, { scenario, faults }] of orders.entries())
      guides.get(scenario)?.learn(faults!, finished.at(first + index)?.reached?.length ?? 0);
  }
}

interface SweepProgress {
  readonly done: number;
  readonly total: number;
  readonly broken: number;
  /** Wall-clock time spent on the completed runs. */
  readonly milliseconds: number;
}

const barWidth = 20;

/**
 * Formats a progress bar: "████████░░░░░░░░░░░░ 412 of 1000, 23.1 per second, 26 s left, 2 broken".
 */
export function formatProgressBar({ done, total, broken, milliseconds }: SweepProgress): string {
  const filledWidth = total === 0 ? barWidth : Math.floor((barWidth * done) / total);
  const bar = `${"█".repeat(filledWidth)}${"░".repeat(barWidth - filledWidth)}`;
  const perSecond = milliseconds > 0 ? (1_000 * done) / milliseconds : 0;
  const timeLeftText = perSecond > 0 ? `, ${formatTimeLeft((total - done) / perSecond)} left` : "";
  const rate = perSecond > 0 ? `, ${plainText(perSecond)} per second` : "";
  return `${bar} ${countText(done)} of ${countText(total)}${rate}${timeLeftText}, ${countText(broken)} broken`;
}

// Conditions that end a sweep early: the first failure, or a number of consecutive runs without new
// coverage. The stopping point depends only on the runs in plan order, not on the speed of the
// workers.

interface StopConditions {
  readonly onFailure: boolean;
  /** Stop after this many consecutive runs without new coverage. Undefined disables the limit. */
  readonly plateau: number | undefined;
}

const isFailedRun = ({ verdict, crash }: SeedLine): boolean =>
  verdict === "broken" || crash !== undefined;

/**
 * Returns a function that gives the index of the sweep's last run once it is known. The function
 * can be called repeatedly.
 */
export function createStopFinder(
  known: FinishedRuns,
  { onFailure, plateau }: StopConditions,
): () => number | undefined {
  // All runs before this index have finished, and none of them ends the sweep.
  let index = 0;
  let runsWithoutNewCoverage = 0;
  return () => {
    for (;;) {
      const line = known.at(index);
      if (line === undefined) return undefined;
      const addsNoCoverage = (line.reached ?? []).length === 0;
      const isLast =
        (onFailure && isFailedRun(line)) ||
        (addsNoCoverage && runsWithoutNewCoverage + 1 === plateau);
      if (isLast) return index;
      runsWithoutNewCoverage = addsNoCoverage ? runsWithoutNewCoverage + 1 : 0;
      index += 1;
    }
  };
}
