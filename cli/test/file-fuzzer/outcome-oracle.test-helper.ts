/** Expects the opposite of each harm that a run's outcome reports. No such expectation may hold. */

import type { LossKind } from "../../../properties/results/incident.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { toStandardSpec } from "../../../scenarios/systems/registry/databases.ts";
import { type FileData, formatFile } from "./file-data.test-helper.ts";
import type { CaseRun, FileRun } from "./file-run.test-helper.ts";

const lostWrites = { metric: "lost", check: "acknowledged-writes-survive" };

const lossExpectations: Record<LossKind, { metric?: string; check?: string }> = {
  "rolled-back": lostWrites,
  missing: lostWrites,
  "undone-deletes": lostWrites,
  overwritten: lostWrites,
  "conditional-conflicts": lostWrites,
  "lost-updates": { metric: "lostUpdates", check: "no-lost-updates" },
  "lost-additions": { check: "set-additions-survive" },
  conflicts: { metric: "writeConflicts" },
  unread: { metric: "missedByFinalReads" },
};

const lagMetrics = { index: "indexLagMax", region: "replicationLagMax", stream: "streamLagMax" };

const justBelow = (microseconds: number): string => `${Math.floor(0.99 * microseconds)}us`;

function contradictOutcome({ facts, outcome }: CaseRun): FileData {
  const { writes, staleness, queries = [], lags = [], outage, minorityOutage } = facts;
  const { servedShare = 1, throttledShare } = outcome.availability ?? {};
  const holds = new Set<string>();
  const metrics: FileData = {};
  for (const { kind, count } of writes.losses) {
    const { metric, check } = lossExpectations[kind];
    if (check) holds.add(check);
    if (metric) metrics[metric] = { max: (metrics[metric]?.max ?? -1) + count };
  }
  if (writes.appliedTwice) metrics.appliedTwice = { max: writes.appliedTwice - 1 };
  if (staleness?.share) {
    holds.add("no-stale-reads").add("linearizable");
    metrics.staleReads = { max: "0%" };
  }
  if (queries.some(({ stale }) => stale > 0)) holds.add("no-stale-reads");
  if (queries.some(({ source, stale }) => source !== "transaction" && stale > 0))
    metrics.staleQueries = { max: "0%" };
  if (/not linearizable/i.test(JSON.stringify(outcome))) holds.add("linearizable");
  if (servedShare < 1) {
    holds.add("all-served");
    metrics.requestsServed = { min: "100%" };
  }
  if (throttledShare) metrics.requestsThrottled = { max: 0 };
  if (facts.throttling?.some(({ affects }) => affects !== "index-updates"))
    metrics.throttled = { max: 0 };
  for (const { kind, max } of lags.toSorted((one, other) => one.max - other.max))
    if (max > 0) metrics[lagMetrics[kind]] = { max: justBelow(max) };
  for (const [name, period] of Object.entries({
    longestOutage: facts.localOutage ?? outage,
    minorityOutage,
  }))
    if (period) metrics[name] = { max: justBelow(period.until - period.from) };
  return {
    ...(holds.size > 0 && { holds: [...holds] }),
    ...(outage && { maxOutage: metrics.longestOutage.max }),
    ...(Object.keys(metrics).length > 0 && { metrics }),
  };
}

export async function* checkOutcome({ file, cases, rerun }: FileRun) {
  const expectations = cases.map(contradictOutcome);
  if (expectations.every((each) => Object.keys(each).length === 0)) return;
  // A system that cannot run the file has no case.
  const { omitted = [] } = await parseScenario(formatFile(file));
  const remaining = [...expectations];
  const systems = file.systems.map((each: FileData) =>
    omitted.some(
      ({ name }) =>
        name ===
        toStandardSpec(each.label ? `${each.system} (${each.label})` : (each.system ?? each)),
    )
      ? each
      : { ...(each.system ? each : { system: each }), expect: remaining.shift() },
  );
  const { code, out, err } = await rerun("run", { ...file, systems }, "--json", "--no-shrink");
  if (code !== 1 && code !== 2) yield `exit code ${code}: ${JSON.stringify(expectations)} ${err}`;
  if (code > 2) return;
  for (const [index, { properties, fingerprint }] of (
    JSON.parse(out) as RunResult
  ).cases.entries()) {
    if (fingerprint !== cases[index]!.fingerprint) yield "the expectations changed the run";
    for (const { name, expectation, reason } of properties)
      if (expectation === "holds" && name !== "serves-requests")
        yield `${name.split(" ")[0]} holds: ${reason}, despite "${cases[index]!.outcome.label}"`;
  }
}
