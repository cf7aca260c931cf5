/**
 * Role statuses and message groups for sample runs, as a system with elections would report them.
 */

import type {
  DrawnMessage,
  MessageGroup,
  StatusInterval,
  StatusStyle,
} from "../../../properties/results/diagram-data.ts";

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

const kindsByGroup: Readonly<Record<MessageGroup, string>> = {
  request: "put get done rejected",
  replication: "append append-ack",
  membership: "ask-leader-health leader-health prepare promised",
  background: "heartbeat heartbeat-ack",
};

/** Times are in µs. */
export function createMessage(
  sentAt: number,
  latency: number,
  from: string,
  to: string,
  text: string,
  fate: DrawnMessage["fate"] = "delivered",
): Omit<DrawnMessage, "event"> {
  const [kind = ""] = text.split(" ");
  const groups = Object.keys(kindsByGroup) as MessageGroup[];
  const group = groups.find((each) => kindsByGroup[each].split(" ").includes(kind));
  return {
    sentAt,
    arrivedAt: sentAt + latency,
    from,
    to,
    kind,
    ...(group && { group }),
    text,
    fate,
  };
}
