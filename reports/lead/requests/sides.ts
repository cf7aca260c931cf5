/** Names the sides of a network partition and totals what their clients were served. */

import { countOf } from "../../../properties/number-text.ts";
import type { CaseRecording, NetworkSide, SideInPartition } from "../../../properties/result.ts";
import { findLeaderTitle } from "./events.ts";
import { type ClientRequest, isServed } from "./request-outcomes.ts";

/** Sides without clients are listed only if there are at most this many sides. */
const maxSidesInFull = 3;

export function listSides({ impact }: CaseRecording): readonly NetworkSide[] {
  const sides = impact?.sides ?? [];
  return sides.filter(({ clients }) => clients.length > 0 || sides.length <= maxSidesInFull);
}

const positionNames: Readonly<Record<SideInPartition["position"], string>> = {
  majority: "Majority side",
  minority: "Minority side",
  half: "Half of the nodes",
  sender: "Cannot send",
  receiver: "Cannot receive",
  outside: "Reaches both sides",
};

/** Returns wordings from the most specific to the shortest. */
export function describeSide(side: NetworkSide, recording: CaseRecording): readonly string[] {
  const { zones, nodes, otherNodes, clients, partitions } = side;
  const allNodes = (recording.impact?.sides ?? []).flatMap((each) => each.nodes);
  const positions = new Set(partitions.map(({ position }) => position));
  const position = positions.size === 1 ? positionNames[partitions[0]!.position] : undefined;
  if (nodes.length === 0 && position === positionNames.outside)
    return ["Clients that reach both sides"];
  const zoneList =
    zones.length === 0 ? [] : `zone${zones.length > 1 ? "s" : ""} ${zones.join(", ")}`;
  const places = [zoneList, otherNodes].flat().join(", ") || countOf(clients.length, "client");
  const minorities = partitions.filter((each) => each.position === "minority").length;
  const { from } = partitions[0]!;
  const otherSides = allNodes.filter((node) => !nodes.includes(node));
  // With several replication groups, every side may have leaders.
  const hasAllLeaders = findLeaderTitle(recording, otherSides, from) === undefined;
  const title = position && hasAllLeaders ? findLeaderTitle(recording, nodes, from) : undefined;
  const size = `${nodes.length} of ${countOf(allNodes.length, "node")}`;
  const notes = [
    ...(title === undefined ? [] : [`had the ${title}`]),
    ...(position === undefined
      ? [`minority in ${minorities} of ${countOf(partitions.length, "partition")}`]
      : []),
    ...(clients.length === 0 ? ["no clients"] : []),
  ];
  const name = position === undefined ? capitalize(places) : `${position}: ${places}`;
  const withNotes = (text: string, details: readonly string[]): string =>
    details.length === 0 ? text : `${text} (${details.join(", ")})`;
  return [
    withNotes(name, [size, ...notes]),
    withNotes(name, notes),
    withNotes(`${position ?? "One side"}: ${size}`, notes),
    withNotes(position ?? "One side", clients.length === 0 ? ["no clients"] : [size]),
  ];
}

const capitalize = (text: string): string => text.replace(/^zone/, "Zone");

/**
 * Counts the requests that were sent during a partition. One that had to wait for the partition to
 * heal was not served during it. One that merely straddles its end is not counted.
 */
export function countDuringPartitions(
  requests: readonly ClientRequest[],
  { partitions }: NetworkSide,
  slowLatency: number,
): { readonly sent: number; readonly served: number; readonly stale: number } {
  const totals = { sent: 0, served: 0, stale: 0 };
  for (const request of requests) {
    const { invoked, latency, isStale } = request;
    const ends = partitions.filter(({ from, until }) => from <= invoked && invoked < until);
    if (ends.length === 0) continue;
    const isInTime = ends.some(({ until }) => invoked + latency <= until);
    if (isServed(request) && !isInTime && latency <= slowLatency) continue;
    totals.sent += 1;
    if (isServed(request) && isInTime) totals.served += 1;
    if (isStale && isInTime) totals.stale += 1;
  }
  return totals;
}
