import type { Address } from "../../../../sim/kernel/role.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { emptyRow, type Row } from "../../../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { dropPurgeable, findMergeError } from "../rules/last-write-wins.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";
import { listRows } from "../tracking/request-terms.ts";

/** Covers every way in which a row changes: writes, streams, compaction and restarts. */
export const cassandraLatestWriteWins = defineInvariant({
  name: "cassandra-latest-write-wins",
  label: "latest timestamp wins",
  aspect: "consistency",
  violation: "a replica kept the wrong write",
  statement:
    "A node keeps the write with the latest timestamp for each column. In a tie, a delete wins, and then the larger value.",
  source: "Cassandra's manual, Dynamo page; Cells.java",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /** Each node's rows when they were last checked. */
    const previous = new Map<Address, Map<string, Row>>();

    function checkRow(
      { self, rows, setup }: NodeState,
      key: string,
      written: Row,
      mayPurge: boolean,
    ): string | undefined {
      count();
      const known = previous.get(self)!;
      const row = rows.get(key) ?? emptyRow;
      const error =
        findMergeError(row, written) ??
        findMergeError(row, known.get(key) ?? emptyRow) ??
        findDeletedCell(row);
      const before = known.get(key) ?? emptyRow;
      known.set(key, row);
      if (error === undefined) return undefined;
      if (!mayPurge) return `${self}, ${key}: ${error}`;
      const purgeBefore = tracker.maxClock - setup.config.gcGrace;
      const lost = findMergeError(row, dropPurgeable(before, purgeBefore));
      return lost && `${self}, ${key}: ${lost} after compaction or a restart`;
    }

    return (step) => {
      const {
        event,
        actor: { address, state },
      } = tracker.observe(step);
      let error: string | undefined;
      if (event === undefined) {
        if (tracker.hasLostData || !previous.has(address)) previous.set(address, new Map());
        for (const key of tracker.losses.listUnsyncedKeys()) previous.get(address)!.delete(key);
        for (const key of previous.get(address)!.keys())
          error ??= checkRow(state, key, emptyRow, true);
      } else if (event.kind === "persisted") {
        const { record } = event;
        if (record.kind === "compacted")
          for (const key of record.keys) error ??= checkRow(state, key, emptyRow, true);
        for (const { key, row } of listRows(record)) error ??= checkRow(state, key, row, false);
      }
      return error;
    };
  },
});

function findDeletedCell({ tombstone, cells }: Row): string | undefined {
  const cell = tombstone && cells.find(({ stamp }) => stamp <= tombstone.stamp);
  return cell && `${cell.value} with timestamp ${cell.stamp} survived a later delete`;
}
