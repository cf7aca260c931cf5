/** The states of the nodes over time, as rows of the timeline. */

import type { StatusInterval } from "../../../properties/results/diagram-data.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { groupBy } from "../../statistics/collections.ts";
import type { Interval, LaneRow, Tone } from "../../viewer/chart.ts";
import { getGroup } from "./events.ts";

const statusTones: Readonly<Record<StatusInterval["look"], Tone>> = {
  serving: "b0",
  striped: "b3",
  underlined: "clock",
  electing: "cut",
  dashed: "ok-soft",
  standby: "hair",
  recovering: "packet",
  paused: "pause",
  down: "unknown",
};

function toInterval(status: StatusInterval): Interval {
  const { role, from, until, as: name, meaning = name, look, epoch, label: ballot } = status;
  const label =
    !epoch || status.ballot === 0 || look === "down" ? name : `${name}, ${epoch} ${ballot}`;
  return {
    from,
    until,
    label,
    tone: statusTones[look],
    legend: look === "serving" && epoch ? name : meaning,
    detail: `${role}: ${label}`,
  };
}

/** The replication groups with the most changes come first. Further lanes appear after a zoom. */
export function buildNodeLanes({ postures }: CaseRecording, maxLanes: number): LaneRow[] {
  const groups = groupBy(postures, ({ role }) => getGroup(role));
  const countChanges = (role: string) => groups.get(getGroup(role))!.length;
  return [...groupBy(postures, ({ role }) => role)]
    .sort(([one], [other]) => countChanges(other) - countChanges(one) || (one < other ? -1 : 1))
    .map(([label, statuses], index) => ({
      kind: "lane",
      label,
      height: 15,
      intervals: statuses.map(toInterval),
      isDetail: index >= maxLanes,
    }));
}
