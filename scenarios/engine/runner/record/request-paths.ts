/**
 * Extracts the paths of requests in one pass over the trace. A path has the messages that carry the
 * request's ID, and the other messages, disk accesses and marks that those caused.
 */

import { selectRequests } from "../../../../properties/outcome/request-selection.ts";
import { getMessageGroup } from "../../../../properties/recorders/message-display.ts";
import type { CaseRecording, MessageGroup, Window } from "../../../../properties/result.ts";
import {
  type Hop,
  isConnectionNotice,
  type RequestPaths,
} from "../../../../properties/results/request-paths.ts";
import { getSettingValues, getSystemChecks } from "../../../../properties/system-checks.ts";
import type { Operation } from "../../../../sim/client/history.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { isEventCode, type Trace, traceCodes } from "../../../../sim/kernel/trace/trace.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { createFaultFinder, type FaultFinder, type MessageTags } from "./message-tags.ts";
import { noEntry, PathEvents } from "./path-events.ts";

/** The number of attempts of a case whose paths are recorded. */
const maxTracedAttempts = 6_000;
/** Replication can cause messages without end, so events without an ID are followed only this far. */
const untaggedLimits = { depth: 6, messages: 32 };
/** After this many steps in all, only the attempts with the highest priority start a path. */
const maxSteps = 200_000;
const priorityAttempts = 300;
const maxMessages = { closeUp: 300, membership: 1_000 };
/** A delivered message is checked for a fault only if it took this long, in µs. */
const minFaultDelay = 20_000;
const maxRecentEvents = 1_048_576;

interface PathInputs {
  readonly trace: Trace;
  readonly tags: MessageTags;
  readonly attempts: readonly Operation[];
  readonly windows: readonly Pick<Window, "from" | "until">[];
  readonly findFault: FaultFinder;
  getGroup(label: string): MessageGroup | undefined;
}

interface Path {
  readonly index: number;
  readonly attempt: Operation;
  readonly hops: number[];
  readonly lengths: number[];
  readonly hasPriority: boolean;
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

const numberedKinds = [...new Set(Object.values(hopKinds))];

export function extractRequestPaths(
  recording: CaseRecording,
  assembled: Assembled,
  { trace, world }: Simulation,
  tags: MessageTags,
): RequestPaths {
  const { messageGroup, getQuorum } = getSystemChecks(assembled.system);
  const settings = getSettingValues(assembled.system);
  const inputs: PathInputs = {
    trace: trace!,
    tags,
    attempts: selectRequests(recording, maxTracedAttempts).flat(),
    windows: recording.windows,
    findFault: createFaultFinder(assembled, recording.result.faults, world),
    getGroup: (label) => getMessageGroup(label, messageGroup),
  };
  const extractor = new PathExtractor(inputs);
  inputs.trace.forEachRow(extractor.visit);
  const attempts = inputs.attempts.map((attempt) => {
    const { request, outcome } = attempt;
    const quorum = outcome !== "ok" && getQuorum?.(attempt, settings, world);
    const { hops, lengths } = extractor.paths.get(request)!;
    return [request, { hops, lengths, ...(quorum && { quorum }) }];
  });
  const { hops, messages } = extractor;
  return {
    hops,
    attempts: Object.fromEntries(attempts),
    retriesDenied: tags.retriesDenied,
    messages,
  };
}

class PathExtractor {
  readonly hops: Hop[] = [];
  readonly paths = new Map<number, Path>();
  readonly messages: RequestPaths["messages"][number][] = [];
  private readonly inputs: PathInputs;
  private readonly groups: readonly (MessageGroup | undefined)[];
  private readonly hopIndexes = new Map<string | number, number>();
  private readonly pathsByIndex: Path[] = [];
  private readonly events: PathEvents;
  private stepCount = 0;
  /** A ring buffer of the latest events, because a long trace is not in memory. */
  private readonly recent: {
    times: Float64Array;
    codes: Uint8Array;
    labels: Uint16Array;
    entries: Int32Array;
  };
  private readonly closeUps: { from: number; until: number; left: number }[];
  private membershipLeft = maxMessages.membership;
  private eventCount = 0;
  private dropCount = 0;

  constructor(inputs: PathInputs) {
    this.inputs = inputs;
    this.groups = inputs.trace.labels.map(inputs.getGroup);
    this.closeUps = inputs.windows.map(({ from, until }) => ({
      from,
      until,
      left: maxMessages.closeUp,
    }));
    const size = Math.min(maxRecentEvents, inputs.trace.length);
    const [codes, labels] = [new Uint8Array(size), new Uint16Array(size)];
    this.recent = { times: new Float64Array(size), codes, labels, entries: new Int32Array(size) };
    this.events = new PathEvents(inputs.attempts.length);
    for (const [rank, attempt] of inputs.attempts.entries()) {
      // The attempts of a batch share its path.
      const { request, batch = request } = attempt;
      const path = this.paths.get(batch) ?? {
        index: rank,
        attempt,
        hops: [],
        lengths: [],
        hasPriority: rank < priorityAttempts,
        untagged: 0,
      };
      this.paths.set(batch, path).set(request, path);
      this.pathsByIndex.push(path);
    }
  }

  readonly visit: Parameters<Trace["forEachRow"]>[0] = (at, code, role, peer, label, cause) => {
    const event = isEventCode(code) ? this.rememberEvent(at, code, label) : undefined;
    const kind = hopKinds[code];
    if (kind === undefined) return;
    const { tags, findFault, trace } = this.inputs;
    const isMessage = kind === "message" || kind === "dropped";
    const tag =
      kind === "dropped" ? tags.dropped[this.dropCount++]! : isMessage ? tags.read(event!) : -1;
    const isTagged = tag >= 0;
    const { events, recent } = this;
    const isListed = isMessage && this.takeMessageSlot(at, label);
    const age = this.eventCount - cause;
    if (age <= 0 || age > maxRecentEvents) return;
    const origin = recent.entries[cause % maxRecentEvents]!;
    const path = isTagged ? this.paths.get(tag) : this.inheritPath(origin, label);
    if (path === undefined && !isListed) return;
    const start = recent.times[cause % maxRecentEvents]!;
    const isAffected =
      kind === "dropped" ||
      (isMessage && at - start >= minFaultDelay && !isConnectionNotice(trace.labels[label]));
    const { roles, labels } = trace;
    const fault = isAffected
      ? findFault(roles[peer]!, roles[role]!, labels[label]!, start, at)
      : -1;
    const from = isMessage ? peer : role;
    if (isListed) {
      const hop = this.findHop(kind, from, role, label, 0, fault);
      this.messages.push(
        event === undefined ? [hop, at, at - start] : [hop, at, at - start, event],
      );
    }
    if (path === undefined) return;
    const isContinued = origin !== noEntry && events.path(origin) === path.index;
    if (isTagged && !isContinued && !this.isOwnMessage(path, from, role, cause, start)) {
      path.foreignEvents = (path.foreignEvents ?? new Set<number | undefined>()).add(event);
      return;
    }
    if (path.hops.length === 0 && !path.hasPriority && this.stepCount > maxSteps) return;
    if (!isTagged && isMessage) path.untagged++;
    const parent = isContinued ? events.step(origin) : this.addWait(path, from, cause, start);
    const step = path.hops.length;
    path.hops.push(this.findHop(kind, from, role, label, step - parent, fault));
    path.lengths.push(at - start);
    if (event === undefined) return;
    const depth = isTagged ? 0 : events.depth(origin) + 1;
    const added = { path: path.index, step, role, event, depth };
    recent.entries[event % maxRecentEvents] = events.add(added, at);
    this.stepCount++;
  };

  /** Internal clients, such as replicators, number their own requests, so an ID alone proves nothing. */
  private isOwnMessage(path: Path, from: number, to: number, cause: number, sentAt: number) {
    const { roles } = this.inputs.trace;
    const { process, invoked, completed = sentAt } = path.attempt;
    if (sentAt < invoked) return false;
    if (roles[from] === process || roles[to] === process) return true;
    const isOpen = sentAt <= completed;
    if (path.foreignEvents && (!isOpen || path.foreignEvents.has(cause))) return false;
    const { events } = this;
    const isSender = (entry: number) =>
      events.role(entry) === from && (isOpen || events.depth(entry) === 0);
    return events.findLast(path.index, isSender) !== noEntry;
  }

  private rememberEvent(at: number, code: number, label: number): number {
    const slot = this.eventCount % maxRecentEvents;
    this.recent.times[slot] = at;
    this.recent.codes[slot] = code;
    this.recent.labels[slot] = label;
    this.recent.entries[slot] = noEntry;
    return this.eventCount++;
  }

  private inheritPath(origin: number, label: number): Path | undefined {
    if (origin === noEntry || this.groups[label] === "background") return undefined;
    const { events } = this;
    const path = this.pathsByIndex[events.path(origin)]!;
    const depth = events.depth(origin);
    const role = events.role(origin);
    const at = events.time(origin);
    const { process, completed = at } = path.attempt;
    const isNear = depth < untaggedLimits.depth && path.untagged < untaggedLimits.messages;
    const isRelated = this.inputs.trace.roles[role] !== process && (at <= completed || depth === 0);
    return isNear && isRelated ? path : undefined;
  }

  private takeMessageSlot(at: number, label: number): boolean {
    for (const closeUp of this.closeUps)
      if (at >= closeUp.from && at <= closeUp.until && closeUp.left-- > 0) return true;
    return this.groups[label] === "membership" && this.membershipLeft-- > 0;
  }

  /** An event outside the path moved the request on, so it had waited. Returns the wait's step. */
  private addWait(path: Path, role: number, event: number, at: number): number {
    const { events } = this;
    const isEarlier = (entry: number) => events.event(entry) <= event;
    const own = events.findLast(
      path.index,
      (each) => events.role(each) === role && isEarlier(each),
    );
    const previous = own === noEntry ? events.findLast(path.index, isEarlier) : own;
    const parent = previous === noEntry ? -1 : events.step(previous);
    const start = previous === noEntry ? path.attempt.invoked : events.time(previous);
    if (start === at) return parent;
    const slot = event % maxRecentEvents;
    const code = this.recent.codes[slot]!;
    const noun = code === traceCodes.timer ? "timer" : (hopKinds[code] ?? "restart");
    const name = this.inputs.trace.labels[this.recent.labels[slot]!] ?? "";
    const timer = /time-?out/.test(name) ? "its timeout" : "a timer expires";
    const label =
      noun === "timer"
        ? timer
        : noun === "disk"
          ? "a disk access"
          : `the ${noun} ${name && `“${name}”`}`.trim();
    const step = path.hops.length;
    path.hops.push(this.findHop("wait", role, role, label, step - parent, -1));
    path.lengths.push(at - start);
    events.add({ path: path.index, step, role, event, depth: 0 }, at);
    return step;
  }

  private findHop(
    kind: Hop["kind"],
    from: number,
    to: number,
    label: number | string,
    back: number,
    fault: number,
  ): number {
    const { roles, labels } = this.inputs.trace;
    // Numeric keys are much faster, and cover nearly all steps.
    const isCommon =
      typeof label === "number" && fault < 0 && back < 64 && Math.max(from, to) < roles.length;
    const key = isCommon
      ? (((label * roles.length + from) * roles.length + to) * 64 + back) * 4 +
        numberedKinds.indexOf(kind)
      : `${kind} ${from} ${to} ${label} ${back} ${fault}`;
    const known = this.hopIndexes.get(key);
    if (known !== undefined) return known;
    const group = from === to ? undefined : this.groups[label as number];
    this.hopIndexes.set(key, this.hops.length);
    const hop = { kind, from: roles[from] ?? "", to: roles[to] ?? "", back };
    const text = typeof label === "string" ? label : (labels[label] ?? "");
    return (
      this.hops.push({
        ...hop,
        label: text,
        ...(group && { group }),
        ...(fault >= 0 && { fault }),
      }) - 1
    );
  }
}
