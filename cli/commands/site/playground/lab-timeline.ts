/** Builds the playground's timeline: node roles, or the leaders of DynamoDB's partitions. */

import type { NodeStatus } from "../../../../reports/browser/lab-protocol.ts";
import { type Markup, markup } from "../../../../reports/text/escape.ts";
import type { Chart, Interval, LaneRow } from "../../../../reports/viewer/chart.ts";
import { countOf } from "../../../../sim/parts/text/number-text.ts";
import type { ClusterNode } from "./lab-cluster.ts";
import type { ListedFault } from "./lab-faults.ts";
import type { NamedPartition, PartitionEvent } from "./lab-partitions.ts";

interface Lane {
  readonly name: string;
  /** Consecutive lanes with the same heading share it. */
  readonly heading: string | undefined;
  readonly statuses: readonly NodeStatus[];
  readonly networkPartitions?: readonly ListedFault[];
  readonly events?: readonly PartitionEvent[];
}

/** More lanes would not fit on the screen together with the cluster. */
const maxLanes = 15;
const tones: Readonly<Record<string, string>> = {
  serving: "ok-soft",
  standby: "hair",
  down: "unknown",
  paused: "pause",
  recovering: "packet",
};
const faultsHeading = "Nodes and zones with faults";

/** A fleet has a lane for each partition, and one for each node, zone or Region with a fault. */
function listLanes(
  nodes: readonly ClusterNode[],
  partitions: readonly NamedPartition[],
  faults: readonly ListedFault[],
): readonly Lane[] {
  const listNetworkPartitions = (...names: readonly (string | undefined)[]) =>
    faults.filter(
      ({ condition, places }) =>
        condition === "partitioned" && places.some((place) => names.includes(place)),
    );
  const toLane = ({ name, zone, statuses }: ClusterNode, heading?: string): Lane => ({
    name,
    heading,
    statuses: statuses.filter(({ text }, index) => text !== statuses[index - 1]?.text),
    networkPartitions: listNetworkPartitions(name, zone),
  });
  if (partitions.length === 0) return nodes.map((node) => toLane(node));
  const hasFault = (name: string) => faults.some(({ places }) => places.includes(name));
  // The zones of a Region share a lane, unless a fault names only some of them.
  const areas = new Set(
    faults.flatMap(({ places }) =>
      nodes
        .filter(({ zone }) => places.includes(zone))
        .map(({ zone, region = zone }) => (places.includes(region) ? region : zone)),
    ),
  );
  return [
    ...partitions.map(({ name, region, leaders, events }) => ({
      name,
      heading: `Leader of each partition${region === undefined ? "" : ` in ${region}`}`,
      statuses: leaders,
      events,
    })),
    ...nodes.filter(({ name }) => hasFault(name)).map((node) => toLane(node, faultsHeading)),
    ...[...areas].map((area) => ({
      name: nodes.some(({ zone }) => zone === area) ? `zone ${area}` : area,
      heading: faultsHeading,
      statuses: listAreaStatuses(area, faults),
      networkPartitions: listNetworkPartitions(area),
    })),
  ];
}

function listAreaStatuses(area: string, faults: readonly ListedFault[]): readonly NodeStatus[] {
  const outages = faults.filter(
    ({ condition, places }) => condition === "down" && places.includes(area),
  );
  return [0, ...outages.flatMap(({ from, until }) => [from, until])]
    .sort((one, other) => one - other)
    .map((time) =>
      outages.some(({ from, until }) => from <= time && time < until)
        ? { from: time, text: "down", look: "down" }
        : { from: time, text: "", look: "standby" },
    );
}

const countChanges = ({ statuses, networkPartitions = [], events = [] }: Lane): number =>
  statuses.length + networkPartitions.length + events.length;

export function buildLaneChart(
  nodes: readonly ClusterNode[],
  partitions: readonly NamedPartition[],
  faults: readonly ListedFault[],
  duration: number,
): Chart {
  const allLanes = listLanes(nodes, partitions, faults);
  const busiest = allLanes
    .toSorted((one, other) => countChanges(other) - countChanges(one))
    .slice(0, maxLanes);
  const visibleLanes = allLanes.filter((lane) => busiest.includes(lane));
  const toHeading = (label: string): LaneRow => ({ kind: "lane", label, intervals: [], height: 0 });
  const rows = visibleLanes.flatMap((lane, row): LaneRow[] => {
    const { name, heading, statuses, networkPartitions = [], events = [] } = lane;
    // A network partition divides the statuses that it overlaps.
    const times = [
      ...statuses.map(({ from }) => from),
      ...networkPartitions.flatMap(({ from, until }) => [from, until]),
    ];
    const intervals = [...new Set(times)]
      .sort((one, other) => one - other)
      .map((from, index, all): Interval => {
        const { text = "", look = "" } = statuses.findLast((status) => status.from <= from) ?? {};
        const isCut =
          look !== "down" &&
          networkPartitions.some((each) => each.from <= from && from < each.until);
        const label = [text.replace(/^storage-/, ""), isCut && "isolated"]
          .filter(Boolean)
          .join(", ");
        return {
          from,
          until: all[index + 1] ?? duration,
          label,
          tone: isCut ? "cut" : (tones[look] ?? "unknown-soft"),
        };
      });
    const markers = events.map(({ at, text }) => ({ at, label: "◆", detail: text }));
    const isNewGroup = heading !== undefined && heading !== visibleLanes[row - 1]?.heading;
    return [
      ...(isNewGroup ? [toHeading(heading)] : []),
      { kind: "lane", label: name, intervals, markers },
    ];
  });
  if (allLanes.length > maxLanes)
    rows.push(toHeading(`Only ${maxLanes} of ${countOf(allLanes.length, "lane")} are shown`));
  return { id: "lanes", title: "Roles over time", span: { from: 0, until: duration }, rows };
}

/** Shortens "storage-us_east_1-a-2" to "a-2". */
export const shortenNodeName = (text: string): string => text.split("-").slice(-2).join("-");

const maxEvents = 3;

/** Explains the marks of the timeline. */
export function renderEvents(partitions: readonly NamedPartition[]): Markup | false {
  const events = partitions.flatMap((each) => each.events).sort((one, other) => one.at - other.at);
  const texts = events.slice(0, maxEvents).map(({ text }) => text);
  const more =
    events.length > maxEvents && ` The run has ${countOf(events.length, "such change")}.`;
  return events.length > 0 && markup`<p>◆ ${texts.join(" ")}${more}</p>`;
}
