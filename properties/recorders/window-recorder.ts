/** A short interval of a run in full detail: every message with its fate, and what roles did. */

import type { MachineChange, Observer, Step } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Deployment } from "../../sim/kernel/system.ts";
import type { DrawnMark, DrawnMessage, Window } from "../result.ts";
import type { SystemChecks } from "../system-checks.ts";
import { drawnMessages } from "./drawn-messages.ts";
import { partitionsSeen } from "./partitions-seen.ts";
import { readableKeys } from "./readable-keys.ts";

export interface Interval {
  /** What is drawn if not all can be: that which is nearest to this. */
  readonly moment: number;
  readonly from: number;
  readonly until: number;
  readonly why: string;
  /** Who or what it is about, where that is known: its partition is drawn before others. */
  readonly role?: string;
  readonly request?: number | undefined;
}

export interface WindowRecorder {
  readonly observer: Observer;
  window(): Window;
}

/** More arrows than this are no picture; more than the other are not worth choosing from. */
const mostMessages = 220;
const mostKept = 5_000;

/** Who is drawn, and how. */
export interface Drawing {
  /** All roles, those of clients among them. */
  readonly placements: Deployment["placements"];
  /** Addresses of roles with a row in the timeline: they come first. */
  readonly shown: ReadonlySet<string>;
  readonly messageGroup?: SystemChecks["messageGroup"];
  readonly member?: SystemChecks["member"];
}

export function recordWindow(interval: Interval, drawing: Drawing): WindowRecorder {
  const { placements } = drawing;
  const { from, until, why } = interval;
  const drawn = drawnMessages(placements, drawing.messageGroup);
  const roles = [...new Set(placements.map(({ role }) => role))];
  const messages: DrawnMessage[] = [];
  const seen = partitionsSeen(drawing.member);
  const marks: DrawnMark[] = [];
  let hidden = 0;
  const inside = (time: number): boolean => time >= from && time <= until;
  const mark = (kind: DrawnMark["kind"], role: string, text: string, at: number): void => {
    if (inside(at)) marks.push({ at, role, kind, text });
  };
  return {
    observer: {
      onMessage(record) {
        if (!inside(record.now) && !inside(record.sentAt)) return;
        seen.onMessage(record);
        if (messages.length < mostKept) messages.push(drawn(record));
        else hidden += 1;
      },
      onMark: (role, name, now) => mark("mark", role, name, now),
      onMachine(machine, change, now) {
        for (const placement of placements) {
          if (placement.machine === machine) noteChange(mark, change, placement.address, now);
        }
      },
      onStep(step, world) {
        seen.onStep(step);
        if (inside(world.now)) noteStep(mark, step, roles, world.now);
      },
    },
    window() {
      const told = seen.sorted(messages, interval.request);
      const all = drawnRoles(told, marks, drawing.shown);
      const partitions = seen.among(told, interval, all);
      const near = nearest(told, interval.moment, partitions?.about);
      const left = hidden + messages.length - near.length;
      const roles = drawnRoles(near, marks, drawing.shown);
      const window = { from, until, why, roles, messages: near, marks, hidden: left };
      return partitions === undefined ? window : { ...window, partitions };
    },
  };
}

/** Those handled nearest to the moment, in their order: of this partition, and of all others. */
function nearest(
  messages: readonly DrawnMessage[],
  moment: number,
  about: string | undefined,
): readonly DrawnMessage[] {
  const away = ({ arrivedAt }: DrawnMessage): number => Math.abs(arrivedAt - moment);
  const isOwn = ({ partition }: DrawnMessage): boolean => partition === about;
  const [own, others] = [true, false].map(
    (wanted) =>
      messages
        .filter((message) => isOwn(message) === wanted)
        .map(away)
        .sort((left, right) => left - right)[mostMessages - 1] ?? Number.POSITIVE_INFINITY,
  );
  return messages.filter((message) => away(message) <= (isOwn(message) ? own! : others!));
}

type Mark = (kind: DrawnMark["kind"], role: string, text: string, at: number) => void;

function noteChange(mark: Mark, change: MachineChange, role: string, now: number): void {
  if (change === "crash" || change === "pause" || change === "resume") {
    mark(change, role, change, now);
  }
}

function noteStep(mark: Mark, step: Step, roles: readonly AnyRole[], now: number): void {
  for (const role of roles) {
    const move = step.by(role);
    if (move === undefined) continue;
    const { event, who } = move;
    if (event === undefined) mark("start", who.address, "starts", now);
    else if (event.kind === "timer") mark("timer", who.address, event.timer, now);
    else if (event.kind === "persisted") {
      const text = role.describe?.(event.record) ?? "record";
      mark("persisted", who.address, readableKeys(text), now);
    }
    return;
  }
}

/** Those with a row in the timeline first, clients last: who is drawn, each once. */
function drawnRoles(
  messages: readonly DrawnMessage[],
  marks: readonly DrawnMark[],
  shown: ReadonlySet<string>,
): string[] {
  const all = new Set<string>();
  for (const { from, to } of messages) all.add(from).add(to);
  for (const { role } of marks) all.add(role);
  const order = (role: string): number => (shown.has(role) ? 0 : role.startsWith("client") ? 2 : 1);
  return [...all].sort(
    (left, right) => order(left) - order(right) || (left < right ? -1 : left > right ? 1 : 0),
  );
}
