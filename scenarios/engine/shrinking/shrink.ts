/**
 * Reduces a failing run to a small one in which the same check fails. The budget counts events instead of
 * seconds, so the result is the same on every machine.
 */

import type { Duration } from "../../../sim/kernel/time.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Assembled } from "../runner/assemble.ts";
import { prepare } from "../runner/prepare.ts";
import { pinDraws } from "./pin-draws.ts";
import { failsWithoutBug, type Pass, Search } from "./search.ts";
import { reseed, unpinEach, unpinGroups, unpinUnused } from "./shrink-draws.ts";
import { removeFaults, shrinkFaults } from "./shrink-faults.ts";
import { keepMentioned, shrinkOperations } from "./shrink-operations.ts";
import { shrinkPlaces } from "./shrink-places.ts";
import { endEarlier, shrinkTime } from "./shrink-time.ts";
import { type Breach, hasInjectedBug, type Target, type Trials, trialsOf } from "./trial.ts";
import { writeDown } from "./write-down.ts";

export interface Shrunk extends Breach {
  /** The original size. Requests after the failure are not counted. */
  readonly before: Size;
  readonly runs: number;
  /** The search ended within its budget, so the check passes without any one of the faults. */
  readonly isMinimal: boolean;
  /** A bug was injected, but it is not the cause of this failure. */
  readonly failsWithoutBug?: true;
}

export interface Size {
  readonly operations: number;
  readonly faults: number;
  readonly clients: number;
  readonly length: Duration;
}

/**
 * @param at when the check failed in the original run, in µs
 * @param budget the max number of events in all trials together
 * @param onTrial receives the number of runs so far
 * @returns undefined if the check does not fail with a fixed list of requests, or if it is a numeric
 *   expectation, which a smaller workload would miss for another reason
 */
export function shrink(
  target: Target,
  at: number,
  budget: number,
  onTrial?: (runs: number) => void,
): Shrunk | undefined {
  const trials = trialsOf(target, budget, onTrial);
  const { scenario, chosen, seed, changes } = target;
  const { assembled } = prepare({ ...scenario, cases: [chosen] }, { seed, changes })[0]!;
  if (isNumeric(target) && !hasInjectedBug(target)) return undefined;
  const recorded = recordFailure(target, assembled, at, trials);
  if (recorded === undefined || (isNumeric(target) && !recorded.needsBug)) return undefined;
  const search = new Search(recorded.breach, target, trials, recorded.needsBug);
  minimize(search, trials);
  const isMinimal = !trials.spent;
  search.apply([unpinUnused]);
  const before = {
    ...sizeOf(recorded.breach),
    faults: assembled.schedule.length,
    length: assembled.phases.loadEnds,
  };
  const isUnrelated =
    hasInjectedBug(target) && !recorded.needsBug && failsWithoutBug(search.best.script, trials);
  return {
    ...search.best,
    before,
    runs: trials.runs,
    isMinimal,
    ...(isUnrelated && { failsWithoutBug: true }),
  };
}

/** Cheap passes that remove a lot come first, because they make every later trial cheaper. */
function minimize(search: Search, trials: Trials): void {
  const coarse: Pass = (...parts) => shrinkOperations(...parts, 16);
  search.apply([
    repeat([keepMentioned, endEarlier, removeFaults, coarse, unpinUnused, unpinGroups]),
  ]);
  do {
    search.apply([
      repeat([shrinkOperations, removeFaults, endEarlier, unpinUnused, unpinGroups, reseed]),
      repeat([unpinEach, shrinkPlaces, shrinkFaults, shrinkTime, shrinkOperations]),
    ]);
  } while (removeOneFault(search, trials));
}

/** Repeats passes while they make progress: what one removes may unblock another. */
const repeat =
  (passes: readonly Pass[]): Pass =>
  (breach, target, trials) => {
    let best = breach;
    for (let before = Number.POSITIVE_INFINITY; weigh(best) < before && !trials.spent; ) {
      before = weigh(best);
      for (const pass of passes) best = pass(best, target, trials);
    }
    return best;
  };

/** Uses complete runs, because a fault is reported as necessary only if the check never fails without it. */
function removeOneFault(search: Search, trials: Trials): boolean {
  const { script } = search.best;
  return script.faults.some(
    (_, index) =>
      !trials.spent && search.attempt({ ...script, faults: script.faults.toSpliced(index, 1) }),
  );
}

/** Turns the run into a script. If possible, the workload ends right after the failure. */
function recordFailure(
  target: Target,
  assembled: Assembled,
  at: number,
  trials: Trials,
): { readonly breach: Breach; readonly needsBug: boolean } | undefined {
  const { scenario, seed } = target;
  const { loadEnds, auditAt } = assembled.phases;
  const settle = (auditAt - loadEnds) as Duration;
  const lengths = [ms(1), ms(100), seconds(1), seconds(5)].map((more) =>
    ms(Math.ceil((at + more) / 1_000)),
  );
  for (const length of [...lengths.filter((each) => each < loadEnds), loadEnds]) {
    if (trials.spent) return undefined;
    const breach = pinDraws(
      writeDown(assembled, seed, scenario.topology.zones, length, settle),
      seed,
      trials,
    );
    if (breach === undefined) continue;
    const needsBug = hasInjectedBug(target) && !failsWithoutBug(breach.script, trials);
    // Otherwise the shorter run itself might be the cause of the failure.
    const isSameFailure = hasInjectedBug(target) ? needsBug : breach.found.kind !== "final";
    if (isSameFailure || length === loadEnds) return { breach, needsBug };
  }
  return undefined;
}

const isNumeric = ({ chosen, property: name }: Target): boolean =>
  chosen.expect.some(
    ({ property }) =>
      property.name === name &&
      (property.kind === "figure" || ("isNumeric" in property && property.isNumeric)),
  );

export function sizeOf({ script }: Pick<Breach, "script">): Size {
  const ofTenants = script.tenants.flatMap(({ zones }) => Object.values(zones));
  const ofZones = script.zones.map(({ clients = 0 }) => clients);
  return {
    operations: script.operations.length,
    faults: script.faults.length,
    clients: [...ofTenants, ...ofZones].reduce((sum, clients) => sum + clients, 0),
    length: script.length,
  };
}

const weigh = ({ script }: Breach): number => script.operations.length + script.faults.length;
