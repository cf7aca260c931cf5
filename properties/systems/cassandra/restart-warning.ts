import { type FaultSpec, stopsMachine } from "../../../sim/faults/schedule.ts";
import { lengthText } from "../../../sim/parts/text/number-text.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

type Stop = Extract<FaultSpec, { kind: "crash" | "kill" | "restart" }>;

export function listRestartWarnings({ faults, world, loadEnds }: RunConditions): readonly string[] {
  const stops = faults.filter(stopsMachine);
  if (stops.length === 0) return [];
  const { config, cluster } = getTracker(world).setup;
  // Without the wait for gossip, restarts are quick on purpose.
  if (config.gossipSettleRounds === 0) return [];
  const ofNodes = stops.filter(({ machine }) => machine in cluster.places);
  return [
    ...describeUnfinishedRestart(ofNodes, config.restartTime, loadEnds),
    ...describeAvoidedOverlap(ofNodes, config.restartTime),
  ];
}

/** A file is rejected if a fault's own length outlasts the workload, but this length is implied. */
function describeUnfinishedRestart(stops: readonly Stop[], restartTime: number, loadEnds: number) {
  const restart = stops.find(
    ({ kind, from, until }) =>
      kind === "restart" && until === from + restartTime && until > loadEnds,
  );
  if (restart === undefined) return [];
  return [
    `The restart of ${restart.machine} takes ${lengthText(restartTime)} (restartTime), but the workload ends after ${lengthText(loadEnds - restart.from)} of it. A longer run can have more failures.`,
  ];
}

/** Two stops may avoid an overlap only because the first is shorter than a real restart. */
function describeAvoidedOverlap(stops: readonly Stop[], restartTime: number) {
  for (const { machine, from, until } of stops) {
    const next = stops.find(
      (each) => each.machine !== machine && until <= each.from && each.from < from + restartTime,
    );
    if (next === undefined) continue;
    return [
      `${machine} is back after ${lengthText(until - from)}, but a real node needs about ${lengthText(restartTime)} (restartTime), and would still be down when ${next.machine} stops.`,
    ];
  }
  return [];
}
