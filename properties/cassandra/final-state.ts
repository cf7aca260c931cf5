import { itemName } from "../../sim/client/item-key.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { node } from "../../sim/systems/cassandra/node.ts";
import { getReplicas } from "../../sim/systems/cassandra/placement.ts";
import type { Row, Share } from "../../sim/systems/cassandra/rows.ts";
import { boundClockSkew } from "../reordered-writes.ts";
import type { SystemChecks } from "../system-checks.ts";

/** Reads an item from all of its current replicas. Former replicas keep stale rows. */
export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world, faults }) => {
  const views = world.playing(node);
  const rows = new Map(views.map(({ address, state }) => [address, state.rows]));
  const { state } = views[0]!;
  const { timeToLive, clockError } = state.setup.config;
  return {
    read(item) {
      const key = itemName(item);
      return listLatestValues(
        getReplicas(state, key).flatMap((address) => rows.get(address)?.get(key) ?? []),
      );
    },
    ...(timeToLive > 0 && { timeToLive: timeToLive - 2 * clockError - boundClockSkew(faults) }),
  };
};

/** Lists the values with the highest timestamp. An item's value is in the column with no name. */
function listLatestValues(rows: readonly Row[]): readonly (Value | undefined)[] {
  const cells = rows.flatMap((row) => row.cells.filter(({ column }) => column === ""));
  const deletedAt = Math.max(...rows.flatMap(({ tombstone }) => tombstone?.stamp ?? []));
  const writtenAt = Math.max(...cells.map(({ stamp }) => stamp));
  if (deletedAt >= writtenAt) return [undefined];
  if (cells.every(({ shares }) => shares === undefined))
    return [...new Set(cells.filter(({ stamp }) => stamp === writtenAt).map(({ value }) => value))];
  // A deleted counter stays deleted. Otherwise, it is the sum of each node's latest share.
  if (Number.isFinite(deletedAt)) return [undefined];
  const shares = cells.flatMap((cell) => Object.entries<Share>(cell.shares ?? {}));
  const latest = new Map(shares.sort(([, one], [, other]) => one.clock - other.clock));
  return [[...latest.values()].reduce((sum, { count }) => sum + count, 0)];
}
