/**
 * The text on each role of an animation (a `Animation`). A role is one simulated process, and a replica
 * has the part "keeper". A status's `as` is its name, and its `look` is its drawing style.
 */

import type {
  Animation,
  AnimationRole,
  AnimationStep,
} from "../../properties/results/animation.ts";
import type { StatusInterval } from "../../properties/results/diagram-data.ts";
import { labelFont, measureText } from "../drawing/text-fit.ts";

export const isReplica = ({ part }: Pick<AnimationRole, "part">): boolean => part === "keeper";

/** A role's state during an interval in which it does not change. */
export interface RolePeriod {
  readonly from: number;
  readonly until: number;
  readonly status: StatusInterval | undefined;
  /** The role's function, such as "GSI leader". */
  readonly title: string;
  /** The lines inside the circle. They show or summarize the role's copy of the item. */
  readonly value: readonly string[];
  /** The role's temporary state, or a value that does not fit into the circle. */
  readonly note: string;
}

/** Splits a step into the periods between changes to the role's state. */
export function listRolePeriods(
  role: AnimationRole,
  animation: Animation,
  step: AnimationStep,
): readonly RolePeriod[] {
  const { from, until } = step;
  const statuses = animation.statuses.filter((status) => status.role === role.role);
  const copies = animation.copies.filter((copy) => copy.role === role.role);
  const instants = [...statuses.map((status) => status.from), ...copies.map(({ at }) => at)];
  const boundaries = [
    ...new Set([from, ...instants.filter((at) => at > from && at <= until)]),
  ].sort((one, other) => one - other);
  return boundaries.map((start, index) => {
    const status = statuses.findLast((each) => each.from <= start && each.until >= start);
    const copy = (copies.findLast(({ at }) => at <= start) ?? copies[0])?.text ?? "";
    const { title, note } = nameReplica(role, status, statuses, { animation, step });
    const { value, fullValue } = summarizeValue(copy);
    // A cross covers the value of a replica that is down, so the note shows a short value.
    const isValueInNote = status?.look === "down" && /^\S{1,8}$/.test(copy) && copy !== "nothing";
    return {
      from: start,
      until: boundaries[index + 1] ?? until,
      status,
      title:
        role.stores === undefined ? title : title.replace(/^(new |old )?/, `$1${role.stores} `),
      value,
      note: isValueInNote ? `${note}, had ${copy}` : note || fullValue,
    };
  });
}

/** A leader or a follower is stable. All other statuses, such as an election, are temporary. */
const isStable = ({ look }: StatusInterval): boolean => look === "serving" || look === "standby";

/** A leader that is elected but still waits for the old lease to expire is drawn striped. */
const isLeaderElect = ({ look }: StatusInterval): boolean => look === "striped";

type ReplicaName = Pick<RolePeriod, "title" | "note">;

interface StepInAnimation {
  readonly animation: Animation;
  readonly step: AnimationStep;
}

function nameReplica(
  { role, label }: AnimationRole,
  status: StatusInterval | undefined,
  statuses: readonly StatusInterval[],
  { animation, step }: StepInAnimation,
): ReplicaName {
  if (label !== undefined) return { title: label, note: status?.as ?? "" };
  const isAlone = animation.roles.filter(isReplica).length === 1;
  const noun = isAlone ? "node" : "replica";
  if (status === undefined) {
    if (statuses.some(({ group }) => group)) return { title: noun, note: "not added yet" };
    const hasLease = getRemainingLease(animation, role, step.from) > 0;
    return { title: hasLease ? "leader" : noun, note: "" };
  }
  const stableStatuses = statuses.filter(isStable);
  const lastStable = stableStatuses.findLast(({ from }) => from <= status.from);
  const note = isStable(status) ? "" : status.as;
  // In a leaderless system, all nodes have the same status.
  if (lastStable?.as === "serving") {
    if (!isAlone && findCoordinator(animation, step) === role)
      return { title: "coordinator", note };
    const holdsItem =
      animation.item === undefined || animation.copies.some((copy) => copy.role === role);
    return { title: holdsItem ? noun : "node", note };
  }
  const transitionName = nameLeadershipChange(status, stableStatuses, animation);
  if (transitionName !== undefined) return transitionName;
  const isReplaced =
    lastStable?.look === "serving" && hasSuccessor(lastStable, { animation, step });
  const title = lastStable?.as ?? noun;
  return {
    title: isReplaced ? `old ${title}` : title,
    note: note === "lease over" ? "lease expired" : note,
  };
}

/** Names a candidate, a newly elected leader, or a follower that was the leader. */
function nameLeadershipChange(
  status: StatusInterval,
  stableStatuses: readonly StatusInterval[],
  { statuses }: Animation,
): ReplicaName | undefined {
  if (status.look === "electing") return { title: status.as, note: "" };
  // If the animation ends before the new leader serves, another leader supplies the name.
  const nextStable =
    stableStatuses.find(({ from }) => from > status.from) ??
    statuses.find(({ look, group }) => look === "serving" && group === status.group);
  if (isLeaderElect(status) && nextStable?.look === "serving")
    return { title: `new ${nextStable.as}`, note: status.as };
  const formerLeaderStatus = stableStatuses.findLast(
    ({ look, from }) => look === "serving" && from < status.from,
  );
  if (status.look === "standby" && formerLeaderStatus !== undefined)
    return { title: status.as, note: `was ${formerLeaderStatus.as}` };
  return undefined;
}

/** True if a leader with a higher ballot was elected by the end of the step. */
const hasSuccessor = (leader: StatusInterval, { animation, step }: StepInAnimation): boolean =>
  animation.statuses.some(
    (other) =>
      (other.look === "serving" || isLeaderElect(other)) &&
      other.group === leader.group &&
      other.ballot > leader.ballot &&
      other.from > leader.from &&
      other.from <= step.until,
  );

/** Returns the node that contacts the most other nodes for the step's request. */
function findCoordinator(
  { roles }: Animation,
  { messages, requests }: AnimationStep,
): string | undefined {
  if (requests.length === 0) return undefined;
  const nodes = new Set(roles.filter(isReplica).map(({ role }) => role));
  const countPeers = (node: string): number =>
    new Set(messages.flatMap(({ from, to }) => (from === node && nodes.has(to) ? [to] : []))).size;
  const contacted = messages.flatMap(({ to, fate: deliveryOutcome }) =>
    nodes.has(to) && deliveryOutcome !== "dropped" ? [to] : [],
  );
  return contacted.sort((one, other) => countPeers(other) - countPeers(one))[0];
}

/** The width of the text that fits into a circle, and of a note below it, in pixels. */
const maxWidth = { circle: 53, note: 170 };

/** Siblings are separated by " | ", and the members of a list by spaces. */
function summarizeValue(copy: string): {
  readonly value: readonly string[];
  readonly fullValue: string;
} {
  const text = copy === "nothing" ? "no item" : copy.replaceAll("nothing", "deleted");
  const fits = (line: string): boolean => measureText(line, labelFont) <= maxWidth.circle;
  const [versions, words] = [text.split(" | "), text.split(" ")];
  if (versions.length === 1 && fits(text)) return { value: [text], fullValue: "" };
  if (words.length === 2 && words.every(fits)) return { value: words, fullValue: "" };
  const fullValue = measureText(text, { size: 12 }) <= maxWidth.note ? text : "";
  if (versions.length > 1) return { value: [String(versions.length), "values"], fullValue };
  return {
    value: words.length > 1 ? [String(words.length), "items"] : ["long", "value"],
    fullValue,
  };
}

/** Returns the remaining time of a role's lease in µs, or 0 if it has no valid lease. */
export function getRemainingLease({ leases }: Animation, role: string, at: number): number {
  const held = leases.findLast((lease) => lease.role === role && lease.at <= at);
  return held === undefined ? 0 : Math.max(0, held.until - at);
}
