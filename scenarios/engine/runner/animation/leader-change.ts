/**
 * Finds a change of leader after a fault, and the states that the new leader went through. In a
 * status, `as` is the system's name for it, and `look` is its drawing style: "dashed" while the
 * replica suspects the leader, "electing" while it campaigns, and "striped" while it waits to
 * serve.
 */

import type { StatusInterval } from "../../../../properties/results/diagram-data.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import { isMessage } from "./request-path.ts";
import type { DescribedFault, ObservedRun, PlannedStep } from "./storyline.ts";
import { findCausalPath, findCausedMessages, readTraceSlice } from "./trace-slice.ts";

export interface LeaderChange {
  /** The interval in which the old leader served, if it can be identified. */
  readonly former: StatusInterval | undefined;
  /** The causes that preceded the election, or else all faults that were active while it came about. */
  readonly faults: readonly DescribedFault[];
  /** The new leader's states before it started serving, in order. */
  readonly standing: readonly StatusInterval[];
  /** The interval in which the new leader serves. */
  readonly successor: StatusInterval;
}

const maxElectionSteps = 4;

/**
 * Finds a change of leader after a fault, by default the first. Returns undefined if there was
 * none.
 */
export function findLeaderChange(
  { statuses, faults, isCauseOpen }: ObservedRun,
  choose = (successors: readonly StatusInterval[]): StatusInterval | undefined => successors[0],
): LeaderChange | undefined {
  const allLeaders = statuses.filter(({ look, ballot }) => look === "serving" && ballot > 0);
  const firstFaultAt = faults[0]?.from ?? Number.POSITIVE_INFINITY;
  const successor = choose(listNewLeaders(allLeaders, firstFaultAt));
  if (successor === undefined) return undefined;
  const leaderStatuses = allLeaders.filter(({ group }) => group === successor.group);
  const candidateStatuses = listElectionStatuses(statuses, successor);
  const electionStart = candidateStatuses[0]?.from ?? successor.from;
  const former = leaderStatuses.findLast(({ from }) => from < electionStart);
  const since = isCauseOpen ? Math.min(former?.until ?? 0, electionStart) : 0;
  return {
    former,
    faults: faults.filter(({ from, until }) => from <= electionStart && until >= since),
    standing: candidateStatuses.slice(-maxElectionSteps),
    successor,
  };
}

function listNewLeaders(leaderStatuses: readonly StatusInterval[], firstFaultAt: number) {
  const successors: StatusInterval[] = [];
  const maxBallots = new Map<string | undefined, number>();
  for (const status of leaderStatuses.toSorted((one, other) => one.from - other.from)) {
    // A group's first leader, such as that of a new partition, succeeds no other.
    const maxBallot = maxBallots.get(status.group) ?? (status.group ? status.ballot : 0);
    if (status.from > firstFaultAt && status.ballot > maxBallot) successors.push(status);
    maxBallots.set(status.group, Math.max(maxBallot, status.ballot));
  }
  return successors;
}

/** Hides the replication groups that the steps' messages do not reach, unless they reach none. */
export function narrowToGroups(run: ObservedRun, steps: readonly PlannedStep[]): ObservedRun {
  const roles = new Set(
    steps.flatMap(({ messages }) => messages.flatMap(({ role, peer }) => [role, peer])),
  );
  const groups = new Set(
    run.statuses.filter(({ role }) => roles.has(role)).map(({ group }) => group),
  );
  return groups.size === 0
    ? run
    : { ...run, statuses: run.statuses.filter(({ group }) => groups.has(group)) };
}

/** Lists the states that the new leader went through just before it began to serve. */
function listElectionStatuses(statuses: readonly StatusInterval[], successor: StatusInterval) {
  const candidateStatuses: StatusInterval[] = [];
  const successorStatuses = statuses.filter(({ role }) => role === successor.role);
  for (let at = successorStatuses.indexOf(successor) - 1; at >= 0; at -= 1) {
    const status = successorStatuses[at]!;
    if (!["electing", "dashed", "striped"].includes(status.look)) break;
    // Consecutive election attempts with different ballots are shown as one.
    if (candidateStatuses[0]?.as === status.as) candidateStatuses.shift();
    candidateStatuses.unshift(status);
  }
  return candidateStatuses;
}

/** The duration of the last state is mentioned only if it exceeds this, in µs. */
const minMentionedDuration = 20_000;

/** Builds one step for each state that the new leader goes through before it serves. */
export function buildElectionSteps(
  run: ObservedRun,
  { standing: candidateStatuses, successor }: LeaderChange,
): readonly PlannedStep[] {
  return candidateStatuses.map((status, index) => {
    const next = candidateStatuses[index + 1] ?? successor;
    const text = `${run.getMachine(status.role)} ${status.does ?? `is ${status.as}`}.`;
    const isSlow = next === successor && next.from - status.from > minMentionedDuration;
    return {
      name: nameElectionStep(status, successor),
      text: isSlow ? `${text} This takes ${lengthText(next.from - status.from)}.` : text,
      group: status.group,
      from: status.from,
      until: next.from,
      messages: findMessagesLeadingTo(next, status.from, run),
      requests: [],
    };
  });
}

function nameElectionStep(
  { look, as: statusName }: StatusInterval,
  successor: StatusInterval,
): string {
  if (look === "dashed") return `${successor.as} suspected`;
  if (look === "electing") return "election";
  return statusName === "being promoted" ? "promotion" : `new ${successor.as} ${statusName}`;
}

/**
 * Returns the messages that led to this status, and messages of the same kinds that were sent along
 * with them.
 */
function findMessagesLeadingTo({ role, from: at }: StatusInterval, from: number, run: ObservedRun) {
  // Read from at most 50 ms before the status change until 0.5 ms after it.
  const slice = readTraceSlice(run.trace, Math.max(from, at - 50_000), at + 500);
  const last = slice.records.findLast(
    (each) => each.role === role && each.time === at && each.event !== undefined,
  );
  if (last === undefined) return [];
  const path = findCausalPath(last, slice);
  const kinds = new Set(path.map(({ label }) => label));
  const related = findCausedMessages(path, slice, 1).filter(({ label }) => kinds.has(label));
  const chosen = new Set([...path, ...related]);
  return slice.records.filter((each) => chosen.has(each) && isMessage(each) && each.time > from);
}
