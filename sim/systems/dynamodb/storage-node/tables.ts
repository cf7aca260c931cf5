/**
 * A storage node hosts the partitions of tables created during the run, and discards those of
 * deleted tables. Table changes arrive as numbered steps. A step without a `spec` deletes a table,
 * a step with routes creates partitions, and any other step updates a table's definition.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { CurrentCapacity } from "../admission/messages.ts";
import type { Route } from "../messages/routing.ts";
import type { TableSteps } from "../messages/tables.ts";
import { applyTableSteps } from "../table-lifecycle/table-tracker.ts";
import { replicaOn } from "../tables.ts";
import { hostReplica, listHostedPartitions, onDiscardReplica } from "./hosted-replicas.ts";
import { getPartitionRoute, hasRestarted, type NodeEffects, type NodeState } from "./node-state.ts";
import { forgetLocalPlacement } from "./replica-addresses.ts";
import { updateSharedGroups } from "./shared-groups.ts";

export function onTableSteps(
  state: NodeState,
  from: Address,
  message: TableSteps,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const update = applyTableSteps(state.tables, state.setup.tables, message, from, effects);
  if (update === undefined) return;
  const { tables, fresh: newSteps } = update;
  state.tables = tables;
  state.admission.tables = tables.specs;
  state.mayNeedThroughputSplit = true;
  for (const [index, { table, routes }] of newSteps.entries()) {
    const number = tables.have - newSteps.length + index + 1;
    if (tables.deleted.has(table)) {
      state.tableChanges?.delete(table);
      state.admission.rates.delete(table);
      // After a restart, only these routes tell which of the partitions on disk were the table's.
      for (const route of routes)
        if (state.hostingChanges.has(route.id)) state.routes.set(route.id, route);
    } else if (routes.length === 0) {
      changeTable(state, table, number, effects);
    } else for (const route of routes) hostNewPartition(state, route, number, effects);
  }
  if (newSteps.some(({ spec }) => spec === undefined))
    discardTables(state, tables.deleted, at, effects);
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

/** A replica runs until its removal is on disk, so only the next deletion forgets its partition. */
function discardTables(
  state: NodeState,
  deleted: ReadonlySet<string>,
  at: LocalTime,
  effects: NodeEffects,
): void {
  for (const partition of listHostedPartitions(state)) {
    const route = getPartitionRoute(state, partition);
    if (route && deleted.has(route.table)) onDiscardReplica(state, partition, effects);
  }
  for (const { id, table } of state.routes.values()) {
    // Without its entries, a partition of the initial layout would count as hosted again.
    if (deleted.has(table) && !state.pendingRemovals.has(id) && !state.setup.routes.has(id))
      forgetPartition(state, id, at, effects);
  }
}

function forgetPartition(state: NodeState, id: string, at: LocalTime, effects: NodeEffects): void {
  const { routes, hostingChanges, delegatedLeases, leaderNodes, admission } = state;
  for (const map of [routes, hostingChanges, delegatedLeases, leaderNodes]) map.delete(id);
  for (const map of [admission.partitions, admission.monitors, admission.splits]) map.delete(id);
  for (const peer of state.peers.values()) peer.grantWithdrawnAt?.delete(id);
  updateSharedGroups(state, id, at, effects);
  state.groupPeers.delete(id);
  forgetLocalPlacement(state, id);
}

/**
 * Hosts a replica of a new partition. As with the child of a split, the first leader waits for the
 * other members to start. If `step` may be older than the node's disk, the node may have hosted the
 * partition before a wipe and forgotten its votes, so its replica first recovers the promised ballot
 * from the others.
 */
function hostNewPartition(
  state: NodeState,
  route: Route,
  step: number,
  effects: NodeEffects,
): void {
  const { id: partition, table, range, members, leader: firstLeader } = route;
  if (!members.includes(replicaOn(partition, state.self)) || state.hostingChanges.has(partition))
    return;
  if (!state.routes.has(partition)) state.routes.set(partition, route);
  const { postSplitElectionDelay } = state.setup.config;
  const mayBeWiped = hasRestarted(state) && step <= (state.stepsBeforeDisk ?? Infinity);
  const disk = mayBeWiped ? [] : [{ kind: "formatted" }];
  hostReplica(
    state,
    { members, firstLeader, partition, table, range, standsAfter: postSplitElectionDelay },
    disk,
    effects,
  );
}

/** True for a wiped node that cannot yet tell new tables from those that it may have hosted. */
const needsStepCount = (state: NodeState): boolean =>
  state.setup.helpers !== undefined && hasRestarted(state) && state.stepsBeforeDisk === undefined;

/** Repeats the request of the restart, which may have been lost. Its response has the steps. */
export function requestStepCount(state: NodeState, effects: NodeEffects): void {
  if (needsStepCount(state))
    effects.send(state.setup.control!, { kind: "ask-capacity", life: state.incarnation });
}

/** A response to an earlier incarnation may lack steps that the node applied before the wipe. */
export function recordStepCount(
  state: NodeState,
  { life: incarnation, steps }: CurrentCapacity,
  effects: NodeEffects,
): void {
  if (!needsStepCount(state) || incarnation !== state.incarnation) return;
  state.stepsBeforeDisk = steps.length;
  effects.persist({ kind: "formatted", stepsBeforeDisk: steps.length });
}
