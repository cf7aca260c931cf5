/**
 * Divides an outage of a leaderless system by the errors and marks of its coordinators. The faults
 * show only which nodes a client could not reach.
 */

import { countLeading } from "../../sim/parts/collections/binary-search.ts";
import type { OutageCause, OutageReason } from "../results/incident.ts";
import { appendCause, type FaultLog, type ObservedOutage, type Reason } from "./outage-causes.ts";

export interface Coordinators {
  readonly machines: readonly string[];
  /** The marks that give a reason, in order of time. */
  readonly marks: readonly { readonly at: number; readonly reason: OutageReason }[];
  /** By the name of an error or mark. */
  readonly reasons: Readonly<Record<string, OutageReason>>;
}

export function listLeaderlessCauses(
  { machines, marks, reasons }: Coordinators,
  faults: FaultLog,
  { from, until, writes = [] }: ObservedOutage,
): OutageCause[] {
  const sent = writes.toSorted((one, other) => one.invoked - other.invoked);
  const errors = sent.flatMap(({ error = "", completed = until }) =>
    Object.hasOwn(reasons, error) ? [{ at: completed, reason: reasons[error]! }] : [],
  );
  const recorded = [...marks, ...errors].sort((one, other) => one.at - other.at);
  const findWriteReason = ({ error, invoked, completed }: (typeof sent)[number]) => {
    // The error of a timeout does not show contention, but the coordinator's last mark does.
    const last = marks[countLeading(marks, ({ at }) => at <= (completed ?? until)) - 1];
    const isTimeout = error !== undefined && reasons[error] === "replicas-silent";
    if (isTimeout && last?.reason === "contention" && last.at >= invoked) return last.reason;
    // A write without a response has the next reason that any coordinator gave while it waited.
    const next = recorded[countLeading(recorded, ({ at }) => at < invoked)];
    return (
      (error && reasons[error]) ??
      (next && next.at <= (completed ?? until) ? next.reason : undefined)
    );
  };
  const findReason = (time: number): Reason => {
    if (machines.length > 0 && machines.every((machine) => faults.isDown(machine, time)))
      return { reason: "all-down" };
    const write = sent[countLeading(sent, ({ invoked }) => invoked <= time) - 1];
    const reason = write && findWriteReason(write);
    if (!reason) return { reason: "unexplained" };
    if (reason === "contention") return { reason };
    const client = faults.locate(write.process);
    const listMissing = (at: number) =>
      machines.filter((each) => faults.isDown(each, at) || faults.areSeparated(client, each, at));
    const missing = listMissing(time);
    if (missing.length > 0) return { reason, machines: missing };
    const timesOut = reason === "replicas-silent" && write.error !== undefined;
    return {
      reason: timesOut && listMissing(write.invoked).length > 0 ? "pending-timeout" : reason,
    };
  };
  const times = [...faults.changes, ...sent.map(({ invoked }) => invoked)];
  const starts = [...new Set([from, ...times.filter((time) => time > from && time < until)])];
  starts.sort((one, other) => one - other);
  const causes: OutageCause[] = [];
  for (const [index, time] of starts.entries())
    appendCause(causes, findReason(time), time, starts[index + 1] ?? until);
  return causes;
}
