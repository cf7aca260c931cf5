import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import type { TimelineEntry } from "../../timeline.ts";
import type { DescribedFault, ObservedRun, PlannedStep, Storyline } from "./storyline.ts";

export const createFaultStep = (fault: DescribedFault, run: ObservedRun): PlannedStep => ({
  ...describeFaultStart(fault, findTargetRole(fault, run)),
  from: fault.from,
  until: fault.from + 1,
  messages: [],
  requests: [],
});

const stepNames: Partial<Record<TimelineEntry["kind"], string>> = {
  membership: "ring change",
  "switch-region": "Region switch",
  "drain-node": "node drain",
  "add-index": "GSI creation",
  "update-table": "capacity change",
};

/** Adds the last three times at which an operator acted before the storyline ends. */
export function addOperatorSteps(storyline: Storyline, { operatorSteps }: ObservedRun): Storyline {
  const end = Math.max(...storyline.steps.map(({ until }) => until));
  const times = new Set(operatorSteps.map(({ at }) => at).filter((at) => at < end));
  const added = [...times].slice(-3).map((from): PlannedStep => {
    const entries = operatorSteps.filter(({ at }) => at === from);
    const text = `An operator starts ${joinWithAnd(entries.map(({ subject }) => `the ${subject}`))}.`;
    return {
      name: stepNames[entries[0]!.kind]!,
      text,
      from,
      until: from + 1,
      messages: [],
      requests: [],
    };
  });
  return { ...storyline, steps: [...added, ...storyline.steps] };
}

export const listActiveFaults = ({ faults }: ObservedRun, at: number): readonly DescribedFault[] =>
  faults.filter(({ from, until }) => from <= at && until > at);

/** Returns a word such as "leader", if the fault hits a machine that has exactly one replica. */
function findTargetRole(
  { about: target, from: at }: DescribedFault,
  { statuses, getMachine }: ObservedRun,
): string | undefined {
  // A role's status before a fault at time 0 has no length.
  const [status, ...others] = statuses.filter(
    ({ role, from, until }) =>
      (from < at || until === 0) && until >= at && getMachine(role) === target,
  );
  if (status === undefined || others.length > 0) return undefined;
  const isLeader = status.look === "serving" && status.ballot > 0;
  return isLeader || status.look === "standby" ? status.as : undefined;
}

function describeFaultStart(
  { name, about: target, words: description, isShared }: DescribedFault,
  role: string | undefined,
): Pick<PlannedStep, "name" | "text"> {
  const subject = role === undefined ? target : `The ${role} ${target}`;
  const noun = role ?? "node";
  switch (isShared || name) {
    case "crash":
      return { name: `${noun} crashes`, text: `${subject} crashes.` };
    case "kill":
      return { name: `${noun} is killed`, text: `${subject} is killed.` };
    case "restart":
      return { name: `${noun} restarts`, text: `${subject} is shut down cleanly and restarts.` };
    case "wipe":
      return { name: `${noun} loses disk`, text: `${subject} crashes and loses its disk.` };
    case "pause":
      return { name: `${noun} pauses`, text: `${subject} is paused.` };
    case "zone-outage":
      return {
        name: "zone outage",
        text: `Zone ${target} has an outage: all of its machines are down.`,
      };
    case "cut":
      return {
        name: "network partition",
        text: `A network partition separates ${target.split(" | ").map(formatSide).join(" from ")}.`,
      };
    case "one-way-cut":
      return {
        name: "one-way partition",
        text: `Messages from ${target.replace(" > ", " to ")} are dropped.`,
      };
    default:
      return {
        name: name.replaceAll("-", " "),
        text: `${description[0]?.toUpperCase()}${description.slice(1)}.`,
      };
  }
}

/** A single letter is not recognizable as the name of a zone. */
const formatSide = (side: string): string =>
  /^\w(, \w)*$/.test(side) ? `${side.length > 1 ? "zones" : "zone"} ${side}` : side;
