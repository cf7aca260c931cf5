/**
 * How a node starts. At time 0, it has long been running, and knows its peers and their latencies.
 * After a restart, it is only a replica until gossip has settled, and then accepts clients.
 */

import { computeDistributionQuantile } from "../../kernel/random/distribution-statistics.ts";
import type { Plan } from "../../kernel/system.ts";
import type { Duration } from "../../kernel/time.ts";
import type { MachineSpec } from "../../kernel/topology.ts";
import { addRunningPeers, addSavedPeers } from "./gossip.ts";
import type { CassandraEffects } from "./messages.ts";
import { type Config, settings } from "./settings.ts";
import type { NodeSetup, NodeState, RoundTrip } from "./state.ts";

export function withStartupTimes(config: Config, { hasQuickRestarts }: Plan): Config {
  return hasQuickRestarts && config.gossipSettleRounds === settings.gossipSettleRounds.default
    ? { ...config, gossipSettleRounds: 0 }
    : config;
}

/** Returns the round trips from a zone to each node, if the plan has the network's delays. */
export function estimateRoundTrips(
  origin: string,
  nodes: readonly MachineSpec[],
  { delays }: Plan,
): NodeSetup["roundTrips"] {
  if (delays === undefined) return undefined;
  const { pairs, withinZone, acrossZones } = delays;
  const estimate = (zone: string, share: number): number =>
    [`${origin}>${zone}`, `${zone}>${origin}`]
      .map((pair) => pairs?.[pair] ?? (zone === origin ? withinZone : acrossZones))
      .reduce((sum, delay) => sum + Math.ceil(computeDistributionQuantile(delay, share)), 0);
  const byZone = new Map<string, RoundTrip>();
  for (const { zone } of nodes)
    if (!byZone.has(zone))
      byZone.set(zone, { median: estimate(zone, 0.5), p99: estimate(zone, 0.99) });
  return Object.fromEntries(nodes.map(({ name, zone }) => [name, byZone.get(zone)!]));
}

export function beginStartup(
  state: NodeState,
  isRestart: boolean,
  effects: CassandraEffects,
): void {
  if (!isRestart) return addRunningPeers(state);
  const { gossipSettleRounds, gossipInterval } = state.setup.config;
  const wait = (gossipSettleRounds * gossipInterval) as Duration;
  // A node that skips the wait starts with its usual result, which is that the peers are up.
  addSavedPeers(state, wait > 0);
  if (wait === 0) return;
  state.phase = "starting";
  effects.setTimer("gossip-settled", wait, wait);
}

export function finishStartup(state: NodeState, _at: unknown, effects: CassandraEffects): void {
  if (state.phase !== "starting") return;
  state.phase = "serving";
  effects.mark("gossip-settled");
}
