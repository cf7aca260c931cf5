/** Compares the rows that Cassandra replicas hold. */

import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import { getReplicationFactor } from "../../../sim/systems/cassandra/replication-factors.ts";
import type { Row } from "../../../sim/systems/cassandra/rows.ts";
import type { NodeSetup, NodeState } from "../../../sim/systems/cassandra/state.ts";

/**
 * Maps each key to one description per replica, with "nothing" for a replica that lacks the row.
 * `onlyKeys` restricts the result to those keys.
 */
export function describeCassandraCopies(
  views: readonly { readonly state: Readonly<NodeState> }[],
  onlyKeys?: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { state } of views) {
    for (const [key, row] of state.rows) {
      if (onlyKeys !== undefined && !onlyKeys.has(key)) continue;
      appendTo(copies, key, describeRow(row));
    }
  }
  const expected = countExpectedReplicas(views);
  for (const rows of copies.values()) while (rows.length < expected) rows.push("nothing");
  return copies;
}

/**
 * Counts the keys on which too few replicas agree. Replicas that applied the same write share one
 * row object, so rows are first compared by identity. Only the keys that fail that test are
 * compared as text.
 */
export function countDivergent(views: readonly { readonly state: Readonly<NodeState> }[]): number {
  const expected = countExpectedReplicas(views);
  // For each key, the first row seen and the number of replicas that share that object.
  const firstRows = new Map<string, { readonly row: Row; replicaCount: number }>();
  for (const { state } of views) {
    state.rows.forEach((row, key) => {
      const first = firstRows.get(key);
      if (first === undefined) firstRows.set(key, { row, replicaCount: 1 });
      else if (first.row === row) first.replicaCount += 1;
    });
  }
  const suspectKeys = new Set<string>();
  for (const [key, { replicaCount }] of firstRows)
    if (replicaCount < expected) suspectKeys.add(key);
  if (suspectKeys.size === 0) return 0;
  return [...describeCassandraCopies(views, suspectKeys).values()].filter(
    (rows) => !doReplicasAgree(rows, expected),
  ).length;
}

/** The number of replicas per key, across all data centers. */
export function countExpectedReplicas(
  views: readonly { readonly state: Readonly<NodeState> }[],
): number {
  const setup = views[0]?.state.setup;
  return setup === undefined ? 0 : listReplicaCounts(setup).reduce((sum, each) => sum + each, 0);
}

/** The replicas per key in each data center: its replication factor, or its nodes if fewer. */
export function listReplicaCounts(setup: NodeSetup): readonly number[] {
  const { dataCentres, members, places } = setup.cluster;
  return dataCentres.map((name) => {
    const nodes = members.filter((member) => places[member]!.dataCentre === name);
    return Math.min(getReplicationFactor(setup, name), nodes.length);
  });
}

/**
 * Whether the expected number of replicas have the same row. After a ring change, former replicas
 * may still hold stale rows.
 */
export function doReplicasAgree(rows: readonly string[], expected: number): boolean {
  const countByRow = new Map<string, number>();
  for (const row of rows) countByRow.set(row, (countByRow.get(row) ?? 0) + 1);
  return Math.max(...countByRow.values()) >= expected;
}

export function describeRow({ tombstone, cells }: Row): string {
  const columns = cells.map(
    ({ column, value, stamp }) => `${column}${value} with timestamp ${stamp}`,
  );
  const deleted = tombstone === undefined ? [] : [`deleted at ${tombstone.stamp}`];
  return [...deleted, ...columns].join(", ");
}
