/** Requires that each cause of an outage lasts no longer than the setting or the faults that bound it. */

import type { OutageCause } from "../../../properties/results/incident.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";

type ExplainedCase = Pick<CaseResult, "facts" | "faults" | "settings">;

/** These reasons need a machine that is down or a network partition. */
const faultReasons = [
  "leader-away",
  "all-down",
  "no-majority",
  "write-quorum",
  "standby-quorum",
  "client-isolation",
];

/** These reasons are a state that no timer ends, or no reason at all. */
const unboundedReasons = [
  "rollback",
  "lag",
  "disk",
  "replicas-down",
  "replicas-silent",
  "pending-timeout",
  "contention",
  "unexplained",
];

export function* checkCauses(run: ExplainedCase): Generator<string, void, void> {
  for (const { id, from, until, outage } of run.facts?.incidents ?? []) {
    if (outage?.causes === undefined) continue;
    const { causes } = outage;
    const starts = [...causes.map((each) => each.from), outage.until];
    if (starts.join() !== [outage.from, ...causes.map((each) => each.until)].join())
      yield `gap: the causes of ${id} do not cover ${from} to ${until}`;
    for (const cause of causes) {
      const [length, bound] = [cause.until - cause.from, findBound(run, cause)];
      if (length > bound)
        yield `long ${cause.activity ?? cause.reason}: ${length} µs at ${cause.from} in ${id}, but at most ${bound}`;
    }
  }
}

function findBound({ faults, settings }: ExplainedCase, cause: OutageCause): number {
  const { reason, activity, from, until } = cause;
  const read = (name: string): number =>
    parseDuration(settings.find((each) => each.name === name)?.value ?? "") ?? 0;
  const during = faults.filter((each) => each.from < until && each.until > from);
  const faultTime = during.reduce(
    (sum, each) => sum + Math.min(until, each.until) - Math.max(from, each.from),
    0,
  );
  if (faultReasons.includes(reason) || (reason.startsWith("replicas") && cause.machines))
    return faultTime;
  // Only a wipe empties a replica, and two empty ones never recover.
  if (reason === "empty-replicas")
    return faults.some((each) => each.name === "wipe" && each.from <= from) ? Infinity : 0;
  // Timers run on the machines' clocks.
  if (unboundedReasons.includes(reason) || faults.some(({ name }) => name.startsWith("clock")))
    return Number.POSITIVE_INFINITY;
  const detector = Math.max(
    read("failureDetectionTimeout") + read("failureDetectionJitter"),
    read("electionTimeout") * 1.15,
    read("leaderLockTtl") + 100_000,
  );
  const edges = faults.flatMap((each) => [each.from, each.until]);
  const restarts = edges.filter((time) => time > from && time < until).length;
  if (["detection", "leaderless", "lock-expiry"].includes(reason))
    return Math.ceil(detector) * (1 + restarts);
  if (activity === "waiting for the old lease") return read("leaderLease") * 1.01;
  if (activity === "crash recovery") return read("crashRecoveryDuration") + faultTime;
  // TCP's backoff can last as long as the fault before it. Elections can fail a few times.
  const backoff = Math.max(0, ...faults.map((each) => Math.min(until, each.until) - each.from));
  return faultTime + backoff + 4 * detector + read("crashRecoveryDuration");
}
