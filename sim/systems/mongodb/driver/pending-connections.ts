/**
 * The connections that a driver is opening to a silent member. Each holds its request until the
 * member responds or `connectTimeout` passes (`connection_pool.ts` in the Node.js driver).
 */

import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { failCheckOut, type Sender } from "../retries/in-flight.ts";
import type { ConnectionPool } from "./connection-pool.ts";
import type { QueuedRequest } from "./request-queue.ts";

/** The driver's default for maxConnecting. It applies to each client, which has its own real pool. */
const maxConnecting = 2;

/** Opens a connection for a waiting request, unless its client is opening too many already. */
export function openConnection(
  sender: Omit<Sender, "route">,
  { pending }: ConnectionPool,
  queued: QueuedRequest,
): void {
  const own = pending.filter((each) => each.queued.client === queued.client);
  if (own.length === maxConnecting) return;
  const deadline = (sender.at + sender.state.setup.config.connectTimeout) as LocalTime;
  if (pending.push({ queued, deadline }) === 1) scheduleConnectTimeout(sender);
}

/** Fails the requests whose connections have timed out. The next ones of their clients open theirs. */
export function onConnectTimer(sender: Sender): void {
  for (const pool of sender.state.connections.values()) {
    const { pending, waiting } = pool;
    while (pending[0] !== undefined && pending[0].deadline <= sender.at) {
      const { queued } = pending.shift()!;
      const index = waiting.indexOf(queued);
      if (index >= 0) waiting.splice(index, 1);
      const next = waiting.find(
        (each) => each.client === queued.client && pending.every((it) => it.queued !== each),
      );
      if (next !== undefined) openConnection(sender, pool, next);
      if (index >= 0) failCheckOut(sender, queued);
    }
  }
  scheduleConnectTimeout(sender);
}

function scheduleConnectTimeout({ state, at, effects }: Omit<Sender, "route">): void {
  const deadlines = [...state.connections.values()].flatMap(
    ({ pending }) => pending[0]?.deadline ?? [],
  );
  if (deadlines.length === 0) return;
  const wait = Math.max(1, Math.min(...deadlines) - at) as Duration;
  effects.setTimer("connect", wait, wait);
}
