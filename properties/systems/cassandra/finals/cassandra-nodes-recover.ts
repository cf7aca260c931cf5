import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { getRingStatus } from "../../../../sim/systems/cassandra/ring-status.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineFinalCheck, type RoleView, type World } from "../../../contracts/property.ts";
import { computeRecoveryTime } from "../timing.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

export const cassandraNodesRecover = defineFinalCheck({
  name: "cassandra-nodes-recover",
  label: "nodes recover",
  aspect: "availability",
  violation: "nodes did not recover",
  statement:
    "After all faults have healed, the nodes see one another as up, agree on the ring, and have no overdue work.",
  source: "Cassandra's manual, gossip and failure detection",

  check(world) {
    const views = world.instancesOf(node);
    const checked = views.length;
    for (const view of views) {
      const error = findStaleView(view, world) ?? findOverdueWork(view);
      if (error !== undefined)
        return { verdict: "broken", checked, reason: `${view.address} ${error}` };
    }
    return {
      verdict: checked === 0 ? "unknown" : "holds",
      checked,
      reason: `${counted(checked, "node")} recovered`,
    };
  },
});

function findStaleView(
  { state, clock }: RoleView<NodeState, unknown>,
  world: World,
): string | undefined {
  const { ring } = getTracker(world);
  const { config, cluster } = state.setup;
  // Allow time for gossip to spread. Gossip is random, so a node may briefly consider a peer down
  // even without faults.
  const spreadTime = (8 + cluster.members.length) * config.gossipInterval;
  for (const [peer, { downSince = clock }] of state.peers) {
    if (clock - downSince > spreadTime) return `still considers ${peer} down`;
  }
  if (world.now - ring.changedAt <= spreadTime) return undefined;
  if (state.ring !== ring.ring || state.nextRing !== ring.nextRing)
    return "has an outdated view of the ring";
  const status = getRingStatus(state, state.self);
  // Require a join or leave to have finished only if there was time for several retries. Streaming
  // is retried once per ring delay, and this check runs after the recovery time.
  const hadTime =
    3 * config.ringDelay < computeRecoveryTime(config) &&
    world.now - ring.changedAt > computeRecoveryTime(config);
  return hadTime && (status === "joining" || status === "leaving")
    ? `is still ${status}`
    : undefined;
}

function findOverdueWork({ state, clock }: RoleView<NodeState, unknown>): string | undefined {
  const { config } = state.setup;
  const work = [
    ["write", state.writes, config.writeTimeout],
    ["read", state.reads, config.readTimeout],
    ["increment", state.counts, config.counterWriteTimeout],
    ["batch", state.batches, 2 * config.writeTimeout],
    ["index query", state.searches, config.rangeTimeout],
    ["Paxos round", state.paxos, config.casContentionTimeout],
  ] as const;
  for (const [name, calls, timeout] of work) {
    for (const { since } of calls.values()) {
      if (clock - since > 2 * timeout)
        return `has neither completed nor timed out its oldest ${name}`;
    }
  }
  return undefined;
}
