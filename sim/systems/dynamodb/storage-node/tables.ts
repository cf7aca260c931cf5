/**
 * A storage node hosts the partitions of tables created during the run, and discards those of
 * deleted tables. Table changes arrive as numbered steps. A step without a `spec` deletes a table,
 * a step with routes creates partitions, and any other step updates a table's definition.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Route } from "../messages/routing.ts";
import type { TableSteps } from "../messages/tables.ts";
import { applyTableSteps } from "../table-lifecycle/table-tracker.ts";
import { replicaOn } from "../tables.ts";
import { hostReplica, listHostedPartitions, onDiscardReplica } from "./hosted-replicas.ts";
import { getPartitionRoute, hasRestarted, type NodeEffects, type NodeState } from "./node-state.ts";

export function onTableSteps(
  state: NodeState,
  from: Address,
  message: TableSteps,
  effects: NodeEffects,
): void {
  const update = applyTableSteps(state.tables, state.setup.tables, message, from, effects);
  if (update === undefined) return;
  const { have: stepCount, specs, fresh: newSteps } = update;
  state.tables = { have: stepCount, specs };
  state.admission.tables = specs;
  state.mayNeedThroughputSplit = true;
  for (const [index, { table, spec, routes }] of newSteps.entries()) {
    if (spec === undefined) discardTable(state, table, effects);
    else if (routes.length === 0) {
      changeTable(state, table, stepCount - newSteps.length + index + 1, effects);
    }
    for (const route of routes) hostNewPartition(state, route, effects);
  }
}

/** Records that step `number` changed the table, and notifies the table's local replicas. */
function changeTable(state: NodeState, table: string, number: number, effects: NodeEffects): void {
  state.tableChanges ??= new Map();
  state.tableChanges.set(table, number);
  for (const partition of listHostedPartitions(state)) {
    if (getPartitionRoute(state, partition)?.table === table)
      sendTableSpecToReplica(state, partition, table, effects);
  }
}

/**
 * Sends the changed table definition to a local replica. The current or newly elected leader then
 * logs the change.
 */
export function sendTableSpecToReplica(
  state: NodeState,
  partition: string,
  table: string,
  effects: NodeEffects,
): void {
  const number = state.tableChanges?.get(table);
  const spec = state.tables?.specs.get(table);
  if (number === undefined || spec === undefined) return;
  effects.send(replicaOn(partition, state.self), { kind: "table-is", number, spec });
}

function discardTable(state: NodeState, table: string, effects: NodeEffects): void {
  for (const partition of listHostedPartitions(state)) {
    if (getPartitionRoute(state, partition)?.table === table)
      onDiscardReplica(state, partition, effects);
  }
}

/**
 * Hosts a replica of a new partition. As with the child of a split, the first leader waits for the
 * other members to start. A node that has restarted may be learning of the partition late and may
 * have lost its data, so its replica first recovers the promised ballot from the others.
 */
function hostNewPartition(state: NodeState, route: Route, effects: NodeEffects): void {
  const { id: partition, table, range, members, leader: firstLeader } = route;
  if (!members.includes(replicaOn(partition, state.self)) || state.hostingChanges.has(partition))
    return;
  if (!state.routes.has(partition)) state.routes.set(partition, route);
  const { postSplitElectionDelay } = state.setup.config;
  // The disk is known to be new only before the node's first restart.
  const disk = hasRestarted(state) ? [] : [{ kind: "formatted" }];
  hostReplica(
    state,
    { members, firstLeader, partition, table, range, standsAfter: postSplitElectionDelay },
    disk,
    effects,
  );
}
