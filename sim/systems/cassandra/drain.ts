/**
 * A graceful shutdown, as with `nodetool drain` or SIGTERM. The node closes its client connections
 * and announces the shutdown through gossip. It remains a replica while the announcement spreads,
 * and then stops serving, flushes its hints and syncs its commit log.
 */

import { type Duration, ms } from "../../kernel/time.ts";
import { notifyDrivers } from "./driver/driver-events.ts";
import { announceShutdown } from "./gossip.ts";
import { flushHints } from "./hints.ts";
import type { CassandraEffects } from "./messages.ts";
import type { NodeSetup, NodeState } from "./state.ts";

/** Assumption: the time that the final flush may take. */
const flushAllowance = ms(100);

export const computeShutdownTime = ({ config }: Pick<NodeSetup, "config">): Duration =>
  (config.shutdownAnnounceDelay + flushAllowance) as Duration;

export function beginDrain(state: NodeState, _at: unknown, effects: CassandraEffects): void {
  if (state.phase === "draining") return;
  state.phase = "draining";
  effects.mark("draining");
  notifyDrivers(state, { kind: "closing" }, effects);
  announceShutdown(state, effects);
  effects.cancelTimer("gossip");
  const { shutdownAnnounceDelay } = state.setup.config;
  effects.setTimer("drained", shutdownAnnounceDelay, shutdownAnnounceDelay);
}

export function finishDrain(state: NodeState, _at: unknown, effects: CassandraEffects): void {
  state.phase = "drained";
  flushHints(state, effects);
  effects.persist({ kind: "synced" });
}
