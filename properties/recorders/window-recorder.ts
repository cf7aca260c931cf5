/** A short interval of a run in which every message and every role's actions are recorded. */

import type { MessageRecord, Observer } from "../../sim/kernel/observer.ts";
import { listenPerInstance, type StepListener } from "../../sim/kernel/subscription.ts";
import type { Deployment } from "../../sim/kernel/system.ts";
import type { SystemChecks } from "../contracts/system-checks.ts";
import type { DrawnMark, DrawnMessage, Window } from "../results/diagram-data.ts";
import { createMessageFormatter } from "./message-display.ts";
import { type MessagePartitionTracker, trackMessagePartitions } from "./message-partitions.ts";
import { stripKeyHashes } from "./readable-keys.ts";

export interface Interval {
  /** If not all messages fit, those nearest to this time are drawn. */
  readonly moment: number;
  readonly from: number;
  readonly until: number;
  readonly why: string;
  /** The role or request of interest, if known. Its partition takes priority in the diagram. */
  readonly role?: string;
  readonly request?: number | undefined;
}

export interface WindowRecorder {
  readonly observer: Observer;
  window(): Window;
}

/** A diagram with more arrows than this is unreadable. */
const maxDrawnMessages = 220;
const maxRecordedMessages = 5_000;

export interface DiagramOptions {
  /** All roles, including clients. */
  readonly placements: Deployment["placements"];
  /** The addresses of the roles that have a timeline row. They are drawn first. */
  readonly shown: ReadonlySet<string>;
  readonly messageGroup?: SystemChecks["messageGroup"];
  readonly member?: SystemChecks["member"];
}

export function recordWindow(interval: Interval, drawing: DiagramOptions): WindowRecorder {
  const { placements, member } = drawing;
  const records: MessageRecord[] = [];
  const marks: DrawnMark[] = [];
  const partitionTracker = trackMessagePartitions(member);
  const isShown = (time: number): boolean => time >= interval.from && time <= interval.until;
  const addMark = (at: number, role: string, kind: DrawnMark["kind"], text: string): void => {
    if (isShown(at)) marks.push({ at, role, kind, text });
  };
  const listeners = [...new Set(placements.map(({ role }) => role))].map(
    (role): StepListener => ({
      subscription: { role, events: ["timer", "persisted"] },
      onStep(step, { now }) {
        if (!isShown(now)) return;
        const { event } = step.by(role)!;
        const { address } = step.actor;
        if (event === undefined) addMark(now, address, "start", "starts");
        else if (event.kind === "timer") addMark(now, address, "timer", String(event.timer));
        else if (event.kind === "persisted")
          addMark(
            now,
            address,
            "persisted",
            stripKeyHashes(role.describe?.(event.record) ?? "record"),
          );
      },
    }),
  );
  const observer: Observer = {
    onMessage(record) {
      if (!isShown(record.now) && !isShown(record.sentAt)) return;
      records.push(record);
      partitionTracker.onMessage(record);
    },
    onMark: (role, name, now) => addMark(now, role, "mark", name),
    onMachine(machine, change, now) {
      if (change !== "crash" && change !== "pause" && change !== "resume") return;
      for (const each of placements)
        if (each.machine === machine) addMark(now, each.address, change, change);
    },
    onStep: listenPerInstance((first) => {
      partitionTracker.onStep(first);
      return listeners.filter(({ subscription }) => first.by(subscription!.role) !== undefined);
    }),
  };
  return {
    observer,
    window: () => drawWindow(records, marks, partitionTracker, interval, drawing),
  };
}

function drawWindow(
  records: readonly MessageRecord[],
  marks: readonly DrawnMark[],
  partitionTracker: MessagePartitionTracker,
  interval: Interval,
  drawing: DiagramOptions,
): Window {
  const { from, until, why: reason } = interval;
  const messages = records
    .slice(0, maxRecordedMessages)
    .map(createMessageFormatter(drawing.placements, drawing.messageGroup));
  // `sorted` labels each message with its partition, and `among` picks the one to focus on.
  const annotated = partitionTracker.sorted(messages, interval.request);
  const allRoles = listDrawnRoles(annotated, marks, drawing.shown);
  const partitions = partitionTracker.among(annotated, interval, allRoles);
  const selected = selectNearest(annotated, interval.moment, partitions?.about);
  const hidden = records.length - selected.length;
  const roles = listDrawnRoles(selected, marks, drawing.shown);
  const window = { from, until, why: reason, roles, messages: selected, marks, hidden };
  return partitions === undefined ? window : { ...window, partitions };
}

/**
 * Selects the messages that arrived nearest to `moment`, preserving order. The limit applies
 * separately to the focused partition and to all others.
 */
function selectNearest(
  messages: readonly DrawnMessage[],
  moment: number,
  focusedPartition: string | undefined,
): readonly DrawnMessage[] {
  const distance = ({ arrivedAt }: DrawnMessage): number => Math.abs(arrivedAt - moment);
  const isFocused = ({ partition }: DrawnMessage): boolean => partition === focusedPartition;
  const [focusedLimit, otherLimit] = [true, false].map(
    (inFocus) =>
      messages
        .filter((message) => isFocused(message) === inFocus)
        .map(distance)
        .sort((left, right) => left - right)[maxDrawnMessages - 1] ?? Number.POSITIVE_INFINITY,
  );
  return messages.filter(
    (message) => distance(message) <= (isFocused(message) ? focusedLimit! : otherLimit!),
  );
}

/** Lists the distinct roles to draw: those with a timeline row first, and clients last. */
function listDrawnRoles(
  messages: readonly DrawnMessage[],
  marks: readonly DrawnMark[],
  visibleRoles: ReadonlySet<string>,
): string[] {
  const all = new Set<string>();
  for (const { from, to } of messages) all.add(from).add(to);
  for (const { role } of marks) all.add(role);
  const getRank = (role: string): number =>
    visibleRoles.has(role) ? 0 : role.startsWith("client") ? 2 : 1;
  return [...all].sort(
    (left, right) => getRank(left) - getRank(right) || (left < right ? -1 : left > right ? 1 : 0),
  );
}
