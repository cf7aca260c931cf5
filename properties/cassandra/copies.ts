import type { Row } from "../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../sim/systems/cassandra/state.ts";

/**
 * By key: what the row of each replica says, in one text a replica; "nothing" for those that have none.
 * Of all keys, or of some.
 */
export function copiesOf(
  views: readonly { readonly state: Readonly<NodeState> }[],
  some?: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { state } of views) {
    for (const [key, row] of state.rows) {
      if (some !== undefined && !some.has(key)) continue;
      const list = copies.get(key);
      if (list === undefined) copies.set(key, [describeRow(row)]);
      else list.push(describeRow(row));
    }
  }
  const wanted = copiesWanted(views);
  for (const rows of copies.values()) while (rows.length < wanted) rows.push("nothing");
  return copies;
}

/**
 * Keys of which too few replicas say the same. Replicas that took one write hold one and the same row, so
 * that few texts need to be compared.
 */
export function countDivergent(views: readonly { readonly state: Readonly<NodeState> }[]): number {
  const wanted = copiesWanted(views);
  const known = new Map<string, { readonly row: Row; alike: number }>();
  for (const { state } of views) {
    state.rows.forEach((row, key) => {
      const first = known.get(key);
      if (first === undefined) known.set(key, { row, alike: 1 });
      else if (first.row === row) first.alike += 1;
    });
  }
  const doubtful = new Set<string>();
  for (const [key, { alike }] of known) if (alike < wanted) doubtful.add(key);
  if (doubtful.size === 0) return 0;
  return [...copiesOf(views, doubtful).values()].filter((rows) => !doAgree(rows, wanted)).length;
}

/** Replicas of each key, in all data centres. */
export function copiesWanted(views: readonly { readonly state: Readonly<NodeState> }[]): number {
  const { config, cluster } = views[0]?.state.setup ?? {};
  return (config?.copies ?? 0) * (cluster?.dataCentres.length ?? 0);
}

/**
 * Whether as many replicas as there should be say the same. Where the ring has changed, others may still have
 * what they need not keep any longer.
 */
export function doAgree(rows: readonly string[], wanted: number): boolean {
  const alike = new Map<string, number>();
  for (const row of rows) alike.set(row, (alike.get(row) ?? 0) + 1);
  return Math.max(...alike.values()) >= wanted;
}

export function describeRow({ tombstone, cells }: Row): string {
  const columns = cells.map(({ column, value, stamp }) => `${column}${value} of ${stamp}`);
  const deleted = tombstone === undefined ? [] : [`deleted at ${tombstone.stamp}`];
  return [...deleted, ...columns].join(", ");
}
