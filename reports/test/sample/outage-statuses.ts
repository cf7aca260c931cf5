import type { StatusInterval } from "../../../properties/results/diagram-data.ts";
import { outage } from "./outage-history.ts";
import { createSampleStatus } from "./sample-statuses.ts";

/** The statuses of three replicas through a zone outage, an election and the zone's recovery. */
export function createOutageStatuses(end: number): readonly StatusInterval[] {
  const [a, b, c] = ["storage-a", "storage-b", "storage-c"];
  // The leader is replaced when its lease expires, long before its zone comes back.
  const { failedAt, detectedAt, replacedAt, zoneBackAt } = outage;
  return [
    createSampleStatus(a, 0, failedAt, "leader", 1),
    createSampleStatus(a, failedAt, zoneBackAt, "down", 0),
    createSampleStatus(a, zoneBackAt, zoneBackAt + 900_000, "recovering", 2),
    createSampleStatus(a, zoneBackAt + 900_000, end, "follower", 2),
    createSampleStatus(b, 0, detectedAt - 60_000, "follower", 1),
    createSampleStatus(b, detectedAt - 60_000, detectedAt - 4_000, "asking", 1),
    createSampleStatus(b, detectedAt - 4_000, detectedAt, "candidate", 2),
    createSampleStatus(b, detectedAt, replacedAt, "waiting", 2),
    createSampleStatus(b, replacedAt, end, "leader", 2),
    createSampleStatus(c, 0, detectedAt, "follower", 1),
    createSampleStatus(c, detectedAt, end, "follower", 2),
  ];
}
