import { stopsMachine } from "../../../sim/faults/schedule.ts";
import { lengthText } from "../../../sim/parts/text/number-text.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

/** Warns if two stops avoid an overlap only because the first is shorter than a real restart. */
export function listRestartWarnings({ faults, world }: RunConditions): readonly string[] {
  const stops = faults.filter(stopsMachine);
  if (stops.length < 2) return [];
  const { config, cluster } = getTracker(world).setup;
  // Without the wait for gossip, restarts are quick on purpose.
  if (config.gossipSettleRounds === 0) return [];
  const ofNodes = stops.filter(({ machine }) => machine in cluster.places);
  for (const { machine, from, until } of ofNodes) {
    const next = ofNodes.find(
      (each) =>
        each.machine !== machine && until <= each.from && each.from < from + config.restartTime,
    );
    if (next === undefined) continue;
    return [
      `${machine} is back after ${lengthText(until - from)}, but a real node needs about ${lengthText(config.restartTime)} (restartTime), and would still be down when ${next.machine} stops.`,
    ];
  }
  return [];
}
