/** Descriptions of faults, and the fault families that share a color. */

import type { FaultBand } from "../properties/result.ts";

type FaultFamily = "kill" | "pause" | "cut" | "packet" | "disk" | "clock" | "other";

interface FaultDescription {
  readonly family: FaultFamily;
  /** The effect of the fault. The affected target is appended to it. */
  readonly does: string;
}

const descriptions = new Map<string, FaultDescription>([
  ["crash", { family: "kill", does: "Crashed and lost unflushed writes" }],
  ["restart", { family: "kill", does: "Crashed and restarted from disk" }],
  ["wipe", { family: "kill", does: "Disk wiped" }],
  ["zone-outage", { family: "kill", does: "All machines in the zone down" }],
  ["pause", { family: "pause", does: "Paused while the clock kept running" }],
  ["cut", { family: "cut", does: "Network partition between the groups" }],
  ["one-way-cut", { family: "cut", does: "One-way network partition" }],
  ["bridge", { family: "cut", does: "Partial partition, with a bridge that both sides can reach" }],
  ["packet-loss", { family: "packet", does: "Messages lost at random" }],
  ["duplication", { family: "packet", does: "Messages duplicated at random" }],
  ["reordering", { family: "packet", does: "Messages reordered" }],
  ["clog", { family: "packet", does: "Messages held back, then released together" }],
  ["slow-link", { family: "packet", does: "Messages delayed" }],
  [
    "priorities",
    { family: "packet", does: "Messages delayed by increasing amounts, in this order" },
  ],
  ["slow-disk", { family: "disk", does: "Disk slowed down" }],
  ["lost-unsynced-writes", { family: "disk", does: "Disk falsely reported writes as flushed" }],
  ["torn-write", { family: "disk", does: "Last record torn by a crash" }],
  ["clock-drift", { family: "clock", does: "Clock running fast or slow" }],
  ["clock-offset", { family: "clock", does: "Clock ahead or behind" }],
  ["clock-jump", { family: "clock", does: "Clock jumped forward or back" }],
]);

export const getFaultFamily = (fault: FaultBand): FaultFamily =>
  descriptions.get(fault.name)?.family ?? "other";

/** Describes a fault and its target, for example "All machines in the zone down: a". */
export function describeFaultBand(fault: FaultBand): string {
  const effect = descriptions.get(fault.name)?.does ?? fault.name;
  return fault.about === "" ? effect : `${effect}: ${fault.about}`;
}
