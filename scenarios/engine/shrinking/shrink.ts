/**
 * Reduces a failing run to a small one in which the same check fails. The budget counts events instead of
 * seconds, so the result is the same on every machine.
 */

import type { Duration } from "../../../sim/kernel/time.ts";
import type { Assembled } from "../runner/prepare/assemble.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { selectCase } from "../scenario.ts";
import { removeChunks } from "./ddmin.ts";
import { recordFailure } from "./first-failure.ts";
import { mergeFaults, replaceChains } from "./merge-faults.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";
import { listKeys, listRemovals, type ScriptOperation } from "./script.ts";
import { addTimeline, recordScript } from "./script-recorder.ts";
import { type Cause, failsWithout, ShrinkSearch } from "./search.ts";
import {
  removeFaultsByReseeding,
  reseed,
  unpinEach,
  unpinGroups,
  unpinUnused,
} from "./shrink-draws.ts";
import { removeFaults, shrinkFaults } from "./shrink-faults.ts";
import { endEarlier, shrinkTime } from "./shrink-time.ts";
import { shrinkTopology } from "./shrink-topology.ts";
import {
  createTrials,
  type FailingScript,
  hasInjectedBug,
  type ShrinkTarget,
  type Trials,
} from "./trial.ts";

export interface ShrinkResult extends FailingScript {
  /** The size of the original run, or of as much of it as the budget allows to count. */
  readonly before: RunSize;
  readonly runs: number;
  /**
   * True if the search ended within its budget, so that removing any one fault or step makes
   * the check pass.
   */
  readonly isMinimal: boolean;
  /** Without this cause, neither the original run nor the shrunk one fails. */
  readonly cause: Cause | undefined;
  /** A bug was injected, but it is not the cause of this failure. */
  readonly failsWithoutBug?: true;
}

export interface RunSize {
  readonly operations: number;
  readonly faults: number;
  /** Omitted if the case's timeline has only faults. */
  readonly steps?: number;
  readonly clients: number;
  readonly length: Duration;
}

/**
 * Shrinks a failing run.
 *
 * @param at when the check failed in the original run, in µs
 *
 * @param budget the max number of events in all trials together
 *
 * @param onTrial receives the number of runs so far
 *
 * @returns undefined if the check does not fail with a fixed list of requests, or if it is a
 * numeric expectation without a cause, which a smaller workload could miss for another reason
 */
export function shrink(
  target: ShrinkTarget,
  at: number,
  budget: number,
  onTrial?: (runs: number) => void,
): ShrinkResult | undefined {
  const trials = createTrials(target, budget, onTrial, true);
  const { scenario, chosen, seed, changes } = target;
  const { assembled } = prepare(selectCase(scenario, chosen), { seed, changes })[0]!;
  const causes = listPossibleCauses(target, assembled);
  if (isNumeric(target) && causes.length === 0) return undefined;
  const recorded = recordFailure(target, assembled, at, trials, causes);
  if (recorded === undefined || (isNumeric(target) && !recorded.cause)) return undefined;
  const search = new ShrinkSearch(recorded.failure, target, trials, recorded.cause);
  if ((assembled.deployment.stored?.length ?? 0) > manyItems) search.apply([omitUnusedItems]);
  minimize(search, trials);
  const isMinimal = !trials.spent;
  search.apply([unpinUnused]);
  const { script, failure } = recorded;
  const { loadEnds } = assembled.phases;
  const { zones, settle } = script;
  const maxEvents = failure.result.events + budget;
  const original =
    script.length === loadEnds
      ? script
      : addTimeline(recordScript(assembled, seed, zones, loadEnds, settle, maxEvents), assembled);
  const isUnrelatedToBug =
    hasInjectedBug(target) &&
    recorded.cause !== "bug" &&
    failsWithout("bug", search.best.script, trials);
  return {
    // Only the final script is run with metrics.
    ...(createTrials(target, budget).findFailure(search.best.script, { ignoresBudget: true }) ??
      search.best),
    before: measureRunSize({ script: original }),
    runs: trials.runs,
    isMinimal,
    cause: recorded.cause,
    ...(isUnrelatedToBug && { failsWithoutBug: true }),
  };
}

/** With more initial items, loading them takes most of a small trial's time. */
const manyItems = 1_000;

const omitUnusedItems: ShrinkPass = (failure, _target, trials) =>
  trials.findFailure({ ...failure.script, omitsUnusedItems: true }) ?? failure;

/**
 * Runs the shrinking passes until none makes progress. Passes that take few trials come first,
 * because they make every later trial cheaper. Longer faults and default draws depend less on exact
 * timing, so they let other passes remove more.
 */
function minimize(search: ShrinkSearch, trials: Trials): void {
  const maxCoarseChunks = 16;
  const shrinkCoarsely: ShrinkPass = (...args) => shrinkOperations(...args, maxCoarseChunks);
  const unpin = [unpinUnused, unpinGroups, reseed];
  const reduceFaults = [endEarlier, mergeFaults, removeFaults];
  search.apply([
    repeat([keepMentioned, ...reduceFaults, ...unpin, shrinkCoarsely, replaceChains], 0.9),
  ]);
  do {
    search.apply([
      repeat([...unpin, shrinkOperations, ...reduceFaults, replaceChains]),
      repeat([
        unpinEach,
        removeFaultsByReseeding,
        replaceChains,
        shrinkTopology,
        shrinkFaults,
        shrinkTime,
        shrinkOperations,
      ]),
    ]);
  } while (removeOneEntry(search, trials));
}

/**
 * Repeats passes, because what one removes may unblock another. It stops after a round that removes
 * no fault and leaves at least `share` of the requests.
 */
const repeat =
  (passes: readonly ShrinkPass[], share = 1): ShrinkPass =>
  (failure, target, trials) => {
    let best = failure;
    while (!trials.spent) {
      const { faults, operations } = best.script;
      for (const pass of passes) best = pass(best, target, trials);
      const { faults: faultsLeft, operations: operationsLeft } = best.script;
      if (faultsLeft.length === faults.length && operationsLeft.length >= share * operations.length)
        break;
    }
    return best;
  };

/**
 * Tries to remove each fault and step in turn, and returns true if one was removed. It uses complete
 * runs, because an entry is reported as necessary only if the check never fails without it.
 */
const removeOneEntry = (search: ShrinkSearch, trials: Trials): boolean =>
  listRemovals(search.best.script).some(
    ({ script }) => !trials.spent && search.keepIfConfirmed(script),
  );

function listPossibleCauses(target: ShrinkTarget, assembled: Assembled): readonly Cause[] {
  const hasTimeline = assembled.schedule.length > 0 || Boolean(assembled.steps?.length);
  return [
    ...(hasInjectedBug(target) ? (["bug"] as const) : []),
    ...(target.includesLimits && hasTimeline && isNumeric(target) ? (["timeline"] as const) : []),
  ];
}

const isNumeric = ({ chosen, property: name }: ShrinkTarget): boolean =>
  chosen.expect.some(
    ({ property }) =>
      property.name === name &&
      (property.kind === "figure" || ("isNumeric" in property && property.isNumeric)),
  );

function measureRunSize({ script }: Pick<FailingScript, "script">): RunSize {
  const tenantClients = script.tenants.flatMap(({ zones }) => Object.values(zones));
  const zoneClients = script.zones.map(({ clients = 0 }) => clients);
  return {
    operations: script.operations.length,
    faults: script.faults.filter(({ disabled }) => !disabled).length,
    ...(script.steps && { steps: script.steps.length }),
    clients: [...tenantClients, ...zoneClients].reduce((sum, clients) => sum + clients, 0),
    length: script.length,
  };
}

/**
 * Removes requests in ever smaller chunks.
 *
 * @param maxChunks limits the effort; see `removeChunks`
 */
function shrinkOperations(
  failure: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
  maxChunks?: number,
): FailingScript {
  const reduction = new Reduction(failure, trials);
  removeChunks(
    failure.script.operations,
    (operations) => reduction.keepIfFailing({ operations }),
    maxChunks,
  );
  return reduction.best;
}

/** Tries to remove, in one step, all requests that the failure does not mention. */
const keepMentioned: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  guessRelevant(failure)
    .filter(({ length }) => length < failure.script.operations.length)
    .some((operations) => reduction.keepIfFailing({ operations }));
  return reduction.best;
};

/**
 * Returns two candidate lists: the requests that the failed check names, and all requests for their
 * keys.
 */
function guessRelevant({
  script: { operations },
  found,
}: FailingScript): (readonly ScriptOperation[])[] {
  const ids = new Set<number>(found.operations);
  const named = operations.filter((each) => each.ids?.some((id) => ids.has(id)));
  const keys = new Set(named.flatMap(listKeys));
  return [named, operations.filter((each) => listKeys(each).some((key) => keys.has(key)))];
}
