/** Names the sides of a network partition. */

import { capitalize } from "../../../properties/outcome/findings.ts";
import { positionNames } from "../../../properties/outcome/side-text.ts";
import type { NetworkSide } from "../../../properties/results/client-impact.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { findLeaderTitle } from "./events.ts";

export function describeSide(side: NetworkSide, recording: CaseRecording): string {
  const { regions, nodes } = side;
  const position = findFixedPosition(side);
  if (regions !== undefined && position === "region")
    return `Region${regions.length > 1 ? "s" : ""} ${regions.join(", ")}`;
  if (nodes.length === 0 && position === "outside") return "Clients that reach both sides";
  const allNodes = (recording.impact?.sides ?? []).flatMap((each) => each.nodes);
  const notes = [describeMembers(side), ...describeRole(side, allNodes, recording)];
  return `${capitalize(positionNames[position ?? "bridged"])} (${notes.join("; ")})`;
}

/** Returns the side's position, such as "minority", if it is the same in all network partitions. */
const findFixedPosition = ({ partitions }: NetworkSide) =>
  partitions.every(({ position }) => position === partitions[0]!.position)
    ? partitions[0]?.position
    : undefined;

function describeMembers({ zones, regions, otherNodes, clients }: NetworkSide): string {
  const zoneList =
    zones.length === 0 ? [] : `zone${zones.length > 1 ? "s" : ""} ${zones.join(", ")}`;
  return [regions ?? zoneList, otherNodes].flat().join(", ") || countOf(clients.length, "client");
}

/** Notes how often the side was the minority if that varied, or else whether it had the leader. */
function describeRole(
  side: NetworkSide,
  allNodes: readonly string[],
  recording: CaseRecording,
): readonly string[] {
  const { nodes, partitions } = side;
  if (findFixedPosition(side) === undefined) {
    const count = partitions.filter(({ position }) => position === "minority").length;
    return [`minority in ${count} of ${countOf(partitions.length, "partition")}`];
  }
  const { from } = partitions[0]!;
  const nodesElsewhere = allNodes.filter((node) => !nodes.includes(node));
  // With several replication groups, every side may have leaders.
  if (findLeaderTitle(recording, nodesElsewhere, from) !== undefined) return [];
  const title = findLeaderTitle(recording, nodes, from);
  return title === undefined ? [] : [`had the ${title}`];
}
