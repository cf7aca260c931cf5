/**
 * Follows requests in one pass over the trace, for the inspector and for animations. A path has the
 * messages that carry the request's ID, and the messages, disk accesses and marks that those caused.
 */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import { getMessageGroup } from "../../../../properties/recorders/message-display.ts";
import type { Hop } from "../../../../properties/results/request-paths.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import { isEventCode, type Trace, traceCodes } from "../../../../sim/kernel/trace/trace.ts";
import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import type { MessageTags } from "./message-tags.ts";

/** Replication can cause messages without end, so events without an ID are followed only this far. */
const untaggedLimits = { depth: 6, messages: 32 };
/** After this many steps in all, only the first `priorityAttempts` attempts start a path. */
const maxSteps = 200_000;
const priorityAttempts = 300;
const maxRecentEvents = 1_048_576;

export interface TracedRun {
  readonly trace: Trace;
  readonly system: System;
  /** Without tags, a path has only the events that follow from the client's message. */
  readonly tags?: MessageTags;
}

/** Roles and labels are indexes into those of the trace. Only a wait has its own text. */
export interface TracedStep {
  readonly kind: Hop["kind"];
  readonly from: number;
  readonly to: number;
  readonly label: number | string;
  readonly start: number;
  readonly end: number;
  readonly event: number | undefined;
  readonly cause: number;
  /** An index into the faults of the tags, or -1. */
  readonly fault: number;
  /** See `Hop.back`. */
  back: number;
  /** The number of steps since the last message that carried the request's ID. */
  depth: number;
}

interface Path {
  readonly rank: number;
  readonly attempt: Operation;
  readonly steps: TracedStep[];
  untagged: number;
  /** The events of other requests that have the same ID. */
  foreignEvents?: Set<number | undefined>;
}

const hopKinds: Readonly<Record<number, Hop["kind"]>> = {
  [traceCodes.message]: "message",
  [traceCodes.copy]: "message",
  [traceCodes.dropped]: "dropped",
  [traceCodes.persisted]: "disk",
  [traceCodes.fetched]: "disk",
  [traceCodes.mark]: "mark",
};

export class PathTracer {
  /** The waits in one queue share their chain of causes, so each part of it is searched only once. */
  private readonly searchedChains = new RecentMap<
    number,
    { readonly until: number; readonly longestHop: number }
  >(1 << 12);
  /** In the order of the attempts. The attempts of a batch share its path. */
  readonly paths: readonly Path[];
  /** The messages that `isListed` has chosen, whether or not they are on a path. */
  readonly listed: TracedStep[] = [];
  readonly groups: readonly Hop["group"][];
  isListed?: (at: number, label: number) => boolean;
  private readonly run: TracedRun;
  private readonly pathsById = new Map<number, Path>();
  private recent = createRecentEvents(0);
  private firstEvent = 0;
  private nextEvent = 0;
  private nextDrop = 0;
  private stepCount = 0;

  constructor(run: TracedRun, attempts: readonly Operation[]) {
    this.run = run;
    const { messageGroup } = getSystemChecks(run.system);
    this.groups = run.trace.labels.map((label) => getMessageGroup(label, messageGroup));
    this.paths = attempts.map((attempt, rank) => {
      const { request, batch = request } = attempt;
      const path = this.pathsById.get(batch) ?? { rank, attempt, steps: [], untagged: 0 };
      this.pathsById.set(batch, path).set(request, path);
      return path;
    });
  }

  /** Reads the trace between two times, inclusive. */
  read(from: number, until: number): this {
    const { trace, tags } = this.run;
    const [first, end] = [trace.indexAt(from), trace.indexAt(until + 1)];
    this.firstEvent = this.nextEvent = trace.eventsBefore(first);
    this.nextDrop = tags?.dropped.times.findIndex((time) => time >= from) ?? 0;
    const count = Math.min(maxRecentEvents - 1, trace.eventsBefore(end) - this.firstEvent);
    this.recent = createRecentEvents(1 << (32 - Math.clz32(count)));
    trace.forEachRow(this.visit, first, end);
    return this;
  }

  private readonly visit: Parameters<Trace["forEachRow"]>[0] = (
    end,
    code,
    to,
    peer,
    label,
    cause,
  ) => {
    const { recent } = this;
    const { tags } = this.run;
    const event = isEventCode(code) ? this.nextEvent++ : undefined;
    if (event !== undefined) {
      const slot = event & recent.mask;
      recent.times[slot] = end;
      recent.codes[slot] = code;
      recent.labels[slot] = label;
      recent.peers[slot] = peer;
      recent.causes[slot] = cause;
      recent.ranks[slot] = -1;
    }
    const kind = hopKinds[code];
    const drop = kind === "dropped" ? this.nextDrop++ : -1;
    if (kind === undefined || !this.isRecent(cause)) return;
    const isMessage = kind === "message" || kind === "dropped";
    const start = recent.times[cause & recent.mask]!;
    const tag = isMessage ? this.readTag(event, drop, peer, start) : -1;
    const rank = recent.ranks[cause & recent.mask]!;
    const tagged = tag < 0 ? undefined : this.pathsById.get(tag);
    const isListed = isMessage && this.isListed?.(end, label);
    if (rank < 0 && tagged === undefined && !isListed) return;
    const origin = rank < 0 ? -1 : recent.stepIndexes[cause & recent.mask]!;
    const isInherited = tag < 0 && rank >= 0 && this.isFollowed(this.paths[rank]!, origin, label);
    const path = isInherited ? this.paths[rank] : tagged;
    if (path === undefined && !isListed) return;
    const fault =
      !tags || !isMessage ? -1 : drop < 0 ? tags.readFault(event!) : tags.dropped.faults[drop]!;
    const from = isMessage ? peer : to;
    const step = { kind, from, to, label, start, end, event, cause, fault, back: 0, depth: 0 };
    if (isListed) this.listed.push({ ...step });
    if (path === undefined) return;
    if (rank !== path.rank && !this.isOwnMessage(path, step)) {
      path.foreignEvents = (path.foreignEvents ?? new Set<number | undefined>()).add(event);
      return;
    }
    const { steps } = path;
    if (steps.length === 0 && path.rank >= priorityAttempts && this.stepCount > maxSteps) return;
    if (isInherited && isMessage) path.untagged++;
    if (isInherited) step.depth = steps[origin]!.depth + 1;
    const parent = rank === path.rank ? origin : this.addWait(path, step);
    step.back = steps.length - parent;
    steps.push(step);
    if (event === undefined) return;
    recent.ranks[event & recent.mask] = path.rank;
    recent.stepIndexes[event & recent.mask] = steps.length - 1;
    this.stepCount++;
  };

  private isRecent(event: number): boolean {
    const { firstEvent, nextEvent } = this;
    return event >= firstEvent && event < nextEvent && nextEvent - event <= maxRecentEvents;
  }

  private readTag(event: number | undefined, drop: number, from: number, sentAt: number): number {
    const { tags } = this.run;
    if (tags) return event === undefined ? tags.dropped.requests[drop]! : tags.read(event);
    for (const { attempt } of this.paths)
      if (attempt.invoked === sentAt && attempt.process === this.run.trace.roles[from])
        return attempt.request;
    return -1;
  }

  /** Internal clients, such as replicators, number their own requests, so an ID alone proves nothing. */
  private isOwnMessage(path: Path, { from, to, cause, start }: TracedStep): boolean {
    const { roles } = this.run.trace;
    const { process, invoked, completed = start } = path.attempt;
    if (start < invoked) return false;
    if (roles[from] === process || roles[to] === process) return true;
    const isOpen = start <= completed;
    if (path.foreignEvents && (!isOpen || path.foreignEvents.has(cause))) return false;
    return path.steps.some(
      (step) => step.event !== undefined && step.to === from && (isOpen || step.depth === 0),
    );
  }

  /** True if an event without an ID belongs to the path of the step that caused it. */
  private isFollowed({ steps, attempt, untagged }: Path, origin: number, label: number): boolean {
    const { depth, to, end } = steps[origin]!;
    const { process, completed = end } = attempt;
    const isNear = depth < untaggedLimits.depth && untagged < untaggedLimits.messages;
    const isRelated = this.run.trace.roles[to] !== process && (end <= completed || depth === 0);
    return isNear && isRelated && this.groups[label] !== "background";
  }

  /** An event outside the path moved the request on, so it had waited. Returns the wait's index. */
  private addWait({ steps, attempt }: Path, { from, cause, start: end }: TracedStep): number {
    const own = findLatest(steps, cause, from);
    const parent = own < 0 ? findLatest(steps, cause) : own;
    const start = parent < 0 ? attempt.invoked : steps[parent]!.end;
    if (start === end) return parent;
    const [label, fault] = [this.describeEvent(cause), this.findAwaitedFault(cause, start, end)];
    const [kind, to, event, back] = ["wait", from, cause, steps.length - parent] as const;
    return (
      steps.push({ kind, from, to, label, start, end, event, cause, fault, back, depth: 0 }) - 1
    );
  }

  private describeEvent(event: number): string {
    const { codes, labels, peers, mask } = this.recent;
    const { trace } = this.run;
    const [code, name = ""] = [codes[event & mask]!, trace.labels[labels[event & mask]!]];
    if (code === traceCodes.timer)
      return /time-?out/.test(name) ? "its timeout" : "a timer expires";
    if (hopKinds[code] !== "message") return hopKinds[code] ? "a disk access" : "the restart";
    return `the message “${name}” from ${trace.roles[peers[event & mask]!]}`;
  }

  /** Finds a fault that held, for most of a wait, one of the messages that led to its end. */
  private findAwaitedFault(last: number, start: number, end: number): number {
    const { times, codes, causes, mask } = this.recent;
    let [event, longestHop] = [last, 0];
    while (hopKinds[codes[event & mask]!]) {
      const [arrival, cause] = [times[event & mask]!, causes[event & mask]!];
      if (2 * arrival < start + end || !this.isRecent(cause)) break;
      const hop = arrival - times[cause & mask]!;
      if (2 * hop > end - start) return this.run.tags?.readFault(event) ?? -1;
      const searched = this.searchedChains.get(event);
      const canSkip = searched !== undefined && 2 * searched.longestHop <= end - start;
      longestHop = Math.max(longestHop, canSkip ? searched.longestHop : hop);
      event = canSkip ? searched.until : cause;
      if (!this.isRecent(event)) break;
    }
    if (event !== last) this.searchedChains.set(last, { until: event, longestHop });
    return -1;
  }
}

/** Returns the index of the step with the latest event up to `limit`, or -1. */
function findLatest(steps: readonly TracedStep[], limit: number, role?: number): number {
  let latest = -1;
  for (let index = steps.length - 1; index >= 0; index--) {
    const { kind, to, event } = steps[index]!;
    if (event === undefined || event > limit || to !== (role ?? to)) continue;
    if (latest < 0 || event > steps[latest]!.event!) latest = index;
    // Only a wait can be out of order, because it is added when the next message arrives.
    if (kind !== "wait") break;
  }
  return latest;
}

/** A ring buffer of the latest events, because a long trace is not in memory. `size` is a power of 2. */
const createRecentEvents = (size: number) => ({
  mask: size - 1,
  times: new Float64Array(size),
  codes: new Uint8Array(size),
  labels: new Uint16Array(size),
  peers: new Uint16Array(size),
  causes: new Uint32Array(size),
  /** The rank of the event's path, or -1. */
  ranks: new Int16Array(size),
  /** The index of the event's step in that path. */
  stepIndexes: new Uint32Array(size),
});
