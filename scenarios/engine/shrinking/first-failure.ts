/** Turns a failing run into the script from which shrinking starts. */

import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { Assembled } from "../runner/prepare/assemble.ts";
import { pinDraws } from "./pin-draws.ts";
import type { Script } from "./script.ts";
import { addTimeline, recordScript } from "./script-recorder.ts";
import { type Cause, failsWithout } from "./search.ts";
import type { FailingScript, ShrinkTarget, Trials } from "./trial.ts";

interface FirstFailure {
  readonly failure: FailingScript;
  readonly cause: Cause | undefined;
  /** The script before its requests were sampled. */
  readonly script: Script;
}

/** If possible, the workload ends right after the failure, or has only a sample of the requests. */
export function recordFailure(
  target: ShrinkTarget,
  assembled: Assembled,
  at: number,
  trials: Trials,
  causes: readonly Cause[],
): FirstFailure | undefined {
  const { scenario, chosen, seed } = target;
  const { zones } = chosen.topology ?? scenario.topology;
  const { loadEnds, auditAt } = assembled.phases;
  const settle = (auditAt - loadEnds) as Duration;
  const lengths = [ms(1), ms(100), seconds(1), seconds(5)].map((margin) =>
    ms(Math.ceil((at + margin) / 1_000)),
  );
  const candidates = [...lengths.filter((each) => each < loadEnds), loadEnds];
  const scripts = new Map<Duration, Script>();
  const record = (length: Duration): Script => {
    if (!scripts.has(length)) {
      const script = recordScript(assembled, seed, zones, length, settle);
      scripts.set(length, addTimeline(script, assembled));
    }
    return scripts.get(length)!;
  };
  for (const length of causes[0] === "timeline" ? candidates : []) {
    if (trials.spent) return undefined;
    const failure = pinDraws(sampleRequests(record(length)), seed, trials);
    // The faults do not explain a limit that the full request rate misses by itself.
    const controls = failure ? [failure.script, record(length)] : [];
    if (failure && !controls.some((script) => failsWithout("timeline", script, trials)))
      return { failure, cause: "timeline", script: record(length) };
  }
  for (const length of candidates) {
    if (trials.spent) return undefined;
    const failure = pinDraws(record(length), seed, trials);
    if (failure === undefined) continue;
    const cause = causes.find((each) => !failsWithout(each, failure.script, trials));
    // The shorter run could itself cause a failure. Accept it only if the failure depends on the
    // first possible cause or, without one, is not a check of the final state.
    const isSameFailure = causes.length > 0 ? cause === causes[0] : failure.found.kind !== "final";
    if (isSameFailure || length === loadEnds) return { failure, cause, script: failure.script };
  }
  return undefined;
}

/**
 * Keeps the 1st, 2nd, 4th, 8th and so on of the requests after the start of each fault or step. A
 * few requests usually show a missed limit, and they make every trial cheap at any request rate.
 */
function sampleRequests(script: Script): Script {
  const { operations, faults, steps = [] } = script;
  const kept = new Set<number>();
  for (const start of [...faults.map(({ from }) => from), ...steps.map(({ at }) => at)]) {
    const first = operations.findIndex(({ at }) => at >= start);
    for (let count = 1; first >= 0 && first + count <= operations.length; count *= 2)
      kept.add(first + count - 1);
  }
  return { ...script, operations: operations.filter((_, index) => kept.has(index)) };
}
