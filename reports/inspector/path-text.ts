/**
 * Describes what the path of a request shows. A path is partial, so it cannot prove that a message
 * was never sent, or that a message was the first to carry a write.
 */

import { isConnectionNotice } from "../../properties/results/request-paths.ts";
import { countOf, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { type MarkupPart, markup } from "../text/escape.ts";
import { operationId } from "../text/links.ts";
import { requestFlags } from "../viewer/request-table.ts";
import {
  type CaseRequests,
  findRequest,
  type InspectedRequest,
  type PathStep,
  type RequestDetails,
} from "./request-details.ts";

export const linkRequest = (caseNumber: number, id: number) =>
  markup`<a href="#${operationId(caseNumber, id)}" data-request="${id}">r${id}</a>`;

export const isMessage = ({ kind }: PathStep): boolean => kind === "message" || kind === "dropped";

const isDelivered = ({ kind, label }: PathStep) => kind === "message" && !isConnectionNotice(label);

/** Adds the role's status at that time, such as "storage-b (follower)". */
function nameRole({ statuses }: RequestDetails, role: string, at: number): string {
  const status = statuses.find((each) => each.role === role && each.from <= at && at < each.until);
  return status === undefined ? role : `${role} (${status.as})`;
}

export function describeStep(details: RequestDetails, step: PathStep): string {
  const { kind, from, to, label, start, end, fault } = step;
  if (kind === "mark") return `${to} reports “${label}”`;
  if (kind === "disk") return `${to} waits for its disk (${label})`;
  if (kind === "wait") return `waits at ${to} until ${label}`;
  if (kind === "message" && isConnectionNotice(label))
    return `${to} waits until its connection to ${from} fails (${label})`;
  const problem = kind === "dropped" ? ", dropped" : fault === undefined ? "" : ", delayed";
  return `${from} → ${problem ? to : nameRole(details, to, Math.max(start, end - 1))}: ${label}${problem}`;
}

/** Describes the messages that were dropped or that a fault delayed, with one sentence per cause. */
export function describeBlocked(
  { faults }: RequestDetails,
  steps: readonly PathStep[],
  subject = "Its messages",
): string[] {
  const byCause = new Map<string, Set<string>>();
  for (const { kind, fault, label, from, to } of steps) {
    if (kind === "wait" || (kind !== "dropped" && fault === undefined)) continue;
    const cause = `${subject} were ${kind === "dropped" ? "dropped" : "held up"}${fault === undefined ? "" : ` because ${faults[fault]!.text}`}`;
    byCause.set(
      cause,
      (byCause.get(cause) ?? new Set<string>()).add(`“${label}” from ${from} to ${to}`),
    );
  }
  return [...byCause].map(([cause, messages]) => `${cause}: ${[...messages].join("; ")}.`);
}

/** Says what a role awaited, if one wait took most of the request's time. */
export function describeLongWait({ faults }: RequestDetails, request: InspectedRequest) {
  const wait = request.attempts
    .flatMap(({ criticalPath }) => criticalPath)
    .find(
      ({ kind, start, end }) => kind === "wait" && 2 * (end - start) > request.end - request.start,
    );
  const reason =
    wait?.fault === undefined ? "" : `, which was held up because ${faults[wait.fault]!.text}`;
  return wait && `${wait.to} waited until ${wait.label.replace(" expires", "")}${reason}.`;
}

/** Finds the last role that the critical path reached, and those that sent the same response before it. */
function findResponses(
  { statuses }: RequestDetails,
  { attempts, client }: InspectedRequest,
): readonly PathStep[] {
  const { steps, criticalPath } = attempts.at(-1)!;
  const roles = [...new Set([client, ...criticalPath.map(({ to }) => to)])];
  const last = criticalPath.findLast((step) => isDelivered(step) && step.from === roles.at(-1));
  // A role that waited may have received the data from a role outside the path.
  if (last?.parent?.kind === "wait" && !statuses.some(({ role }) => role === last.from)) return [];
  return steps.filter(
    ({ kind, to, label, end }) =>
      kind === "message" && to === last?.to && label === last.label && end <= last.end,
  );
}

const maxListedReplicas = 9;

/** Names the source of an error, and the statuses of the replicas if they differ. */
function describeError(
  { statuses }: RequestDetails,
  { attempts, end }: InspectedRequest,
): MarkupPart[] {
  const { criticalPath } = attempts.at(-1)!;
  const error =
    criticalPath[
      criticalPath.findLastIndex(({ label }) => label !== criticalPath.at(-1)!.label) + 1
    ];
  const current = statuses.filter(({ from, until }) => from <= end && end < until);
  const isListed =
    current.length <= maxListedReplicas && current.some(({ as }) => as !== current[0]!.as);
  return [
    error && isDelivered(error) && `The error was returned by ${error.from}.`,
    isListed &&
      `When it failed, at ${instantText(end)}, the replicas were ${current
        .map(({ role, as }) => `${role} (${as})`)
        .sort((one, other) => (one < other ? -1 : 1))
        .join(", ")}.`,
  ];
}

function describeQuorum(
  { quorums, statuses }: RequestDetails,
  { row, attempts, end }: InspectedRequest,
) {
  if (!quorums[row]) return undefined;
  const isNode = (name: string) => statuses.some(({ role }) => role === name);
  const steps = attempts.at(-1)!.steps.filter(isDelivered);
  const needed = `It needed ${countOf(quorums[row], "replica")}.`;
  const arrival = steps.find(({ to }) => isNode(to));
  if (arrival && arrival.end > end)
    return `${needed} Its “${arrival.label}” message reached ${arrival.to} at ${instantText(arrival.end, 6)}, after the request had failed.`;
  const response = steps.findLast(({ from, to }) => isNode(from) && !isNode(to));
  const peers = steps
    .filter((step) => step.to === response?.from && step.end <= Math.min(end, response.start))
    .filter(({ from, to }) => from !== to && isNode(from))
    .map(({ from }) => from);
  return peers.length === 0
    ? needed
    : `${needed} Before it failed, ${response!.from} heard from ${[...new Set(peers)].join(" and ")}.`;
}

/** Names the leader that a stale replica lacked, or the one that followed a lost write. */
function describeFailover(
  { statuses }: RequestDetails,
  { from: role, start }: PathStep,
  isStale: boolean,
) {
  const own = statuses.find((each) => each.role === role);
  const leaders = statuses
    .filter(({ group, isLeader }) => own && isLeader && group === own.group)
    .sort((one, other) => one.from - other.from);
  const next = leaders.find((each) => each.from > start && each.role !== role);
  if (!isStale) return next && `${next.role} became the ${next.as} at ${instantText(next.from)}.`;
  const last = leaders
    .filter(({ from }) => from <= start)
    .sort((one, other) => other.until - one.until)[0];
  return (
    last &&
    last.until < start &&
    `That replica had been without a ${last.as} since ${instantText(last.until)}, when ${last.role} stopped serving.`
  );
}

/** Says which replicas responded, and what happened to the write that was missed or that was kept. */
export function describeResponse(data: CaseRequests, request: InspectedRequest): MarkupPart[] {
  const { details } = data;
  if (request.flags & requestFlags.failed)
    return [describeQuorum(details, request), ...describeError(details, request)];
  if (!(request.flags & (requestFlags.stale | requestFlags.lost))) return [];
  const isStale = (request.flags & requestFlags.stale) !== 0;
  const responses = isStale ? findResponses(details, request) : [];
  const names = new Set(responses.map(({ from, start }) => nameRole(details, from, start)));
  const acknowledgment = request.attempts
    .at(-1)!
    .criticalPath.findLast(({ from }) => details.statuses.some(({ role }) => role === from));
  const source = isStale
    ? names.size > 0 &&
      `It was served after ${[...names].join(" and ")} responded, at ${instantText(responses.at(-1)!.start, 6)}.`
    : acknowledgment &&
      `It was acknowledged by ${nameRole(details, acknowledgment.from, acknowledgment.start)}.`;
  const id = request.id + details.related[request.row]!;
  const origin = isStale ? responses.at(-1) : id === request.id && acknowledgment;
  const failover = origin && describeFailover(details, origin, isStale);
  if (id === request.id) return [source, failover];
  const link = markup`${isStale ? "It missed the write" : "It was replaced by"} ${linkRequest(data.number, id)}`;
  const write = findRequest(data, id);
  if (write === undefined) return [source, failover, markup`${link}.`];
  const gap = request.start - (isStale ? write.end : write.start);
  const timing = `${isStale ? `sent at ${instantText(write.start, 6)} and acknowledged` : "sent"} ${lengthText(Math.abs(gap))} ${gap < 0 ? "after" : "before"} this request began`;
  // Messages sent after the acknowledgment may carry only later writes.
  const toReplicas = write.attempts
    .flatMap(({ steps }) => steps)
    .filter(
      (step) =>
        isMessage(step) &&
        step.start <= write.end &&
        responses.some(({ from }) => from === step.to),
    );
  const first = toReplicas.find(isDelivered);
  return [
    source,
    failover,
    markup`${link}, <code>${write.summary}</code> from ${write.client}, ${timing}.`,
    (write.flags & requestFlags.lost) !== 0 && "That write was itself lost.",
    first &&
      first.end > responses.at(-1)!.start &&
      `That write's “${first.label}” message from ${first.from} reached ${first.to} later, at ${instantText(first.end, 6)}.`,
    ...describeBlocked(details, toReplicas, "That write's messages"),
  ];
}

interface TimeShare {
  readonly label: string;
  readonly tone: string;
  length: number;
}

export const stepTones = {
  message: "ok",
  dropped: "unknown",
  disk: "b0",
  wait: "b1",
  mark: "soft",
};

/** Longer than a normal delivery between any two Regions, in µs. */
const slowDelivery = 500_000;

function classifyStep({
  kind,
  to,
  label,
  fault,
  start,
  end,
}: PathStep): [label: string, tone: string] {
  if (kind !== "message") return [kind === "wait" ? `waiting at ${to}` : "disk", stepTones[kind]];
  if (isConnectionNotice(label)) return ["waiting on a failed connection", "unknown"];
  if (fault !== undefined) return ["waiting for messages that a fault delayed", "unknown"];
  // The trace has the time at which a message was handled, but not the time at which it arrived.
  return end - start > slowDelivery
    ? ["waiting for delayed or queued messages", "unknown"]
    : ["network and processing", stepTones.message];
}

/** Splits the latency of a request into parts that add up to it. */
export function splitLatency({ attempts }: InspectedRequest): readonly TimeShare[] {
  const shares = new Map<string, TimeShare>();
  const add = (label: string, tone: string, length: number): void => {
    if (length > 0)
      shares.set(label, { label, tone, length: length + (shares.get(label)?.length ?? 0) });
  };
  for (const { backoff, start, end, steps, criticalPath } of attempts) {
    add("backoff", "unknown", backoff);
    if (steps.length === 0) add("attempts without a recorded path", "faint", end - start);
    else if (criticalPath.length === 0) add("waiting for a response", "unknown", end - start);
    for (const step of criticalPath) add(...classifyStep(step), step.end - step.start);
  }
  return [...shares.values()].sort((one, other) => other.length - one.length);
}
