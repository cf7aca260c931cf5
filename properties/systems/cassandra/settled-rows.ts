/**
 * The rows that the replicas had once nothing else would change them. A final read repairs what it
 * finds, which must not hide that the replicas had failed to converge.
 */

import type { Address } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import type { Row } from "../../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../../sim/systems/cassandra/state.ts";
import type { World } from "../../contracts/property.ts";
import type { Recorder } from "../../contracts/system-checks.ts";
import { qualifyKey } from "./tracking/request-terms.ts";

type RowsByKey = Map<string, ReadonlyMap<Address, Row | undefined>>;

const snapshots = new WeakMap<World, RowsByKey>();

const isSettled = ({
  hints,
  writes,
  batches,
  batchLog,
  counts,
  paxos,
  ring,
  nextRing,
}: NodeState): boolean =>
  ring === nextRing &&
  [hints, writes, batches, batchLog, counts, paxos].every(({ size }) => size === 0);

export function recordSettledRows(loadEnds: number): Recorder {
  const rowsByKey: RowsByKey = new Map();
  return {
    feedsChecks: true,
    measures: () => ({}),
    observer: {
      watches: [node],
      subscriptions: [subscribe(node, { receives: ["ask", "rows"] })],
      onStep(step, world) {
        const roleStep = world.now > loadEnds ? step.by(node) : undefined;
        if (roleStep?.event?.kind !== "message") return;
        const [{ message }, { state }] = [roleStep.event, roleStep.actor];
        if (message.kind === "rows") return rowsByKey.clear();
        if (message.kind !== "ask") return;
        if (message.request.kind !== "get") return rowsByKey.clear();
        const key = qualifyKey(message.request);
        if (state.setup.config.repairInterval > 0 || rowsByKey.has(key)) return;
        const states = world.instancesOf(node).map((each) => each.state);
        const rows = new Map(states.map(({ self, rows }) => [self, rows.get(key)]));
        if (new Set(rows.values()).size === 1 || !states.every(isSettled)) return;
        snapshots.set(world, rowsByKey.set(key, rows));
      },
    },
  };
}

/** Returns each node's state without the repairs of the final reads. */
export const listSettledStates = (world: World): readonly { readonly state: NodeState }[] =>
  world.instancesOf(node).map(({ state }) => {
    const rowsByKey = snapshots.get(world);
    if (rowsByKey === undefined) return { state };
    const rows = new Map(state.rows);
    for (const [key, byNode] of rowsByKey) {
      const row = byNode.get(state.self);
      if (row === undefined) rows.delete(key);
      else rows.set(key, row);
    }
    return { state: { ...state, rows } };
  });
