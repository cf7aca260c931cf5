/** Collects the facts of a system's recorders, and relates them to the run's faults. */

import type { ObservedRun, Recorder } from "../../../../properties/contracts/system-checks.ts";
import type { SystemFacts } from "../../../../properties/results/case-facts.ts";
import type { IncidentEvidence } from "../../../../properties/results/incident.ts";
import type { LagTimeline } from "../../../../properties/results/lag-distribution.ts";
import type { FaultBand } from "../../../../properties/results/run-result.ts";
import type { LagFacts } from "../../../../properties/results/table-facts.ts";
import type { History } from "../../../../sim/client/history.ts";

export function collectSystemFacts(
  recorders: readonly Recorder[],
  run: ObservedRun,
  faults: readonly FaultBand[],
): SystemFacts {
  const parts = recorders.flatMap((recorder) => recorder.facts?.(run) ?? []);
  const lags = parts.flatMap((each) => each.lags ?? []);
  const lists = {
    lags:
      faults.length === 0
        ? lags
        : lags.map((lag) => relateToFaults(lag, faults, findTimeline(recorders, lag))),
    throttling: parts.flatMap(({ throttling = [] }) => throttling),
    bursts: parts.flatMap(({ bursts = [] }) => bursts),
    splits: parts.flatMap(({ splits = [] }) => splits),
    repairs: parts.flatMap(({ repairs = [] }) => repairs),
  };
  // Only one recorder reports each of the other facts.
  const all = Object.entries(Object.assign({}, lists, ...parts, lists));
  return Object.fromEntries(
    all.filter(([, fact]) => (Array.isArray(fact) ? fact.length > 0 : fact !== undefined)),
  );
}

export const findTimeline = (recorders: readonly Recorder[], { kind, name }: LagFacts) =>
  recorders
    .flatMap((each) => each.lags?.() ?? [])
    .find((each) => each.kind === kind && (each.index ?? each.region) === name)?.timeline;

export function collectAffected(
  recorders: readonly Recorder[],
  history: History,
  known: IncidentEvidence,
): IncidentEvidence {
  const parts = [known, ...recorders.flatMap((each) => each.listAffected?.(history) ?? [])];
  const losses = Object.assign({}, ...parts.map((each) => each.losses));
  return Object.assign({}, ...parts, { losses });
}

const overlaps = ({ from, until }: FaultBand, start: number, end: number): boolean =>
  from <= end && start <= until;

/**
 * Names the faults that overlap the maximum lag. If there is none, adds the highest lag
 * during any fault instead. The timeline has the maximum lag (`ages`) in each interval.
 */
function relateToFaults(
  lag: LagFacts,
  faults: readonly FaultBand[],
  timeline?: LagTimeline,
): LagFacts {
  const active = faults.filter((each) => overlaps(each, lag.maxFrom, lag.maxFrom + lag.max));
  const label = active.length > 1 ? "faults" : active[0]?.label;
  if (label) return { ...lag, fault: { label, from: Math.min(...active.map(({ from }) => from)) } };
  const { ages = [], interval = 0 } = timeline ?? {};
  const lagsDuringFaults = ages.filter((age, index) =>
    faults.some((each) => overlaps(each, index * interval - age, (index + 1) * interval)),
  );
  const maxDuringFaults = Math.max(0, ...lagsDuringFaults);
  // An interval of the timeline may reach from a fault to the maximum just outside it.
  return maxDuringFaults > 0 && maxDuringFaults < lag.max ? { ...lag, maxDuringFaults } : lag;
}
