import { isRandomLoss } from "../../../../sim/faults/packet-loss.ts";
import type { Assembled } from "../prepare/assemble.ts";

/** Above this share, lost handshakes make real connection pools far slower than the model's. */
const heavyLoss = 0.1;

/** Random faults look for bugs and predict no latency, so they cause no warning. */
export function listPacketLossWarnings({
  network,
  hasPools,
  schedule,
  origins,
  writtenFaults = 0,
}: Assembled): readonly string[] {
  if (network.connections === undefined) return [];
  const hasHeavyLoss = schedule.some(
    (spec) =>
      spec.kind === "packet-loss" &&
      isRandomLoss(spec) &&
      spec.share > heavyLoss &&
      (origins?.get(spec)?.index ?? writtenFaults) < writtenFaults,
  );
  if (!hasHeavyLoss || !hasPools) return [];
  return [
    "Above 10% packet loss, real servers can do far worse, because simulated connection pools need no handshakes.",
  ];
}
