/** Cassandra talks over TCP, so a node must not act twice on a message that the network duplicated. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { isDuplicate } from "../../parts/duplicate-filter.ts";
import type { CassandraMessage } from "./messages.ts";
import { hasCassandraBug, type NodeState } from "./state.ts";

export function isDuplicateMessage(
  state: NodeState,
  from: Address,
  message: CassandraMessage,
  at: LocalTime,
): boolean {
  const id = identify(state, from, message);
  if (id === undefined || hasCassandraBug(state, "no-duplicate-filter")) return false;
  return isDuplicate(state.received, id, at);
}

/**
 * Returns the ID under which a message is deduplicated, or undefined if the message is idempotent.
 */
function identify(
  { reads }: NodeState,
  from: Address,
  message: CassandraMessage,
): number | string | undefined {
  switch (message.kind) {
    case "ask":
      return message.request.request;
    case "count":
      return `count ${message.increment}`;
    // Paxos requests are filtered because a duplicate could be rejected although the original was
    // accepted.
    case "prepare":
    case "propose":
      return `${message.kind} ${from} ${message.call}`;
    // Acknowledgments of a read repair are filtered so that each replica counts once.
    case "written":
      return reads.has(message.call) ? `written ${from} ${message.call}` : undefined;
    default:
      return undefined;
  }
}
