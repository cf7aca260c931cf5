/**
 * Tracks which partition each message in an interval belongs to, so that a diagram can separate
 * partitions.
 */

import type { MessageRecord, Step } from "../../sim/kernel/observer.ts";
import type { AnyMessage } from "../../sim/kernel/role.ts";
import type { GroupMember } from "../contracts/system-checks.ts";
import type { DrawnMessage, Window } from "../results/diagram-data.ts";

export interface MessagePartitionTracker {
  onStep(step: Step): void;
  onMessage(record: Pick<MessageRecord, "from" | "to" | "message">): void;
  /**
   * Annotates the recorded messages, given in recording order, with their partitions. Messages of
   * the request `chosen` are also highlighted.
   */
  sorted(messages: readonly DrawnMessage[], chosen: number | undefined): readonly DrawnMessage[];
  /**
   * Selects the partition to focus on: that of the role or request in `subject`, or else the busiest
   * one. Returns undefined if there is at most one partition.
   */
  among(
    messages: readonly DrawnMessage[],
    subject: { readonly role?: string; readonly request?: number | undefined },
    roles: readonly string[],
  ): Window["partitions"];
}

/** @param member undefined if the system has no replication groups or does not describe them */
export function trackMessagePartitions(member: GroupMember | undefined): MessagePartitionTracker {
  const replicas = new Map<string, string>();
  const partitionsByRequest = new Map<number, string>();
  const requests: (number | undefined)[] = [];
  return {
    onStep(step) {
      const { actor } = step;
      if (member === undefined || replicas.has(actor.address)) return;
      if (step.by(member.role) !== undefined)
        replicas.set(actor.address, member.group(actor.state));
    },
    onMessage({ from, to, message }) {
      const request = getRequestId(message);
      requests.push(request);
      const partition = replicas.get(to) ?? replicas.get(from);
      if (request !== undefined && partition !== undefined)
        partitionsByRequest.set(request, partition);
    },
    sorted: (messages, chosen) =>
      messages.map((message, index) => {
        const { from, to } = message;
        const partition =
          replicas.get(to) ?? replicas.get(from) ?? partitionsByRequest.get(requests[index] ?? -1);
        return {
          ...message,
          ...(partition !== undefined && { partition }),
          ...(chosen !== undefined && requests[index] === chosen && { isChosen: true as const }),
        };
      }),
    among(messages, { role = "", request = -1 }, roles) {
      const subject =
        replicas.get(role) ?? partitionsByRequest.get(request) ?? findBusiestPartition(messages);
      const isSinglePartition = messages.every(({ partition = subject }) => partition === subject);
      if (subject === undefined || isSinglePartition) return undefined;
      const rolePartitions = roles.flatMap((one) => {
        const partition = replicas.get(one);
        return partition === undefined ? [] : [[one, partition] as const];
      });
      return { about: subject, replicas: Object.fromEntries(rolePartitions) };
    },
  };
}

/** Returns the message's request ID, or that of the request that it forwards. */
function getRequestId(message: AnyMessage & { readonly request?: unknown }): number | undefined {
  const { request } = message;
  if (typeof request === "number") return request;
  if (typeof request !== "object" || request === null || !("request" in request)) return undefined;
  return typeof request.request === "number" ? request.request : undefined;
}

function findBusiestPartition(messages: readonly DrawnMessage[]): string | undefined {
  const counts = new Map<string, number>();
  for (const { partition, group } of messages) {
    if (partition !== undefined && group !== "background") {
      counts.set(partition, (counts.get(partition) ?? 0) + 1);
    }
  }
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0];
}
