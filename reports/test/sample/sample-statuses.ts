/** Role statuses for sample runs, as a system with elections would report them. */

import type { StatusInterval, StatusStyle } from "../../../properties/results/diagram-data.ts";

const statusStyles: Readonly<Record<string, Pick<StatusInterval, "look" | "meaning">>> = {
  leader: { look: "serving", meaning: "leader (one color per ballot)" },
  waiting: { look: "striped", meaning: "elected, waiting for the old lease to expire" },
  candidate: { look: "electing" },
  asking: { look: "dashed", meaning: "checking the leader with peers" },
  follower: { look: "standby" },
};

/** Creates a role's status for an interval, with the ballot of the leader that it knows. */
export const createSampleStatus = (
  role: string,
  from: number,
  until: number,
  statusName: string,
  ballot: number,
): StatusInterval => ({
  role,
  from,
  until,
  as: statusName,
  ...(statusStyles[statusName] ?? { look: statusName as StatusStyle }),
  epoch: "ballot",
  ballot,
  label: ["", "1.a", "2.b"][ballot] ?? "",
});
