import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../../sim/systems/relational/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged, responseKinds } from "../acknowledged.ts";
import { getLsn } from "../log-positions.ts";

/** Checks the rows that a commit changed at the moment when it is acknowledged. */
export const relationalIndexesNeverLag = defineInvariant({
  name: "relational-indexes-never-lag",
  label: "indexes never lag",
  aspect: "consistency",
  violation: "an index lagged behind a commit",
  statement:
    "When a commit is acknowledged, every index lists the changed rows under their new values only.",
  source: "MySQL manual, clustered and secondary indexes; claim K8",
  watches: [server],
  subscriptions: [subscribe(server, { receives: ["ask", "cancel"], sends: responseKinds })],
  // Only runs with an index have anything to check.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const acknowledged = readAcknowledged();
    /** The indexed value last seen, by index and row. */
    const lastKeys = new Map<string, string>();
    const findIndexError = ({ database }: ServerState, name: string): string | undefined => {
      const row = database.rows.get(name);
      for (const { spec, entries } of database.indexes) {
        if (row?.of?.table !== spec.table) continue;
        const value = row?.value === undefined ? undefined : row.attributes?.[spec.key];
        const current = value === undefined ? undefined : String(value);
        const entryId = `${spec.name} ${name}`;
        const before = lastKeys.get(entryId);
        count();
        if (current !== undefined && entries.get(current)?.has(name) !== true) {
          return `index ${spec.name} is missing row ${name} under key ${current}`;
        }
        if (before !== undefined && before !== current && entries.get(before)?.has(name) === true) {
          return `index ${spec.name} still lists row ${name} under its old key ${before}; its current key is ${current ?? "absent"}`;
        }
        if (current === undefined) lastKeys.delete(entryId);
        else lastKeys.set(entryId, current);
      }
      return undefined;
    };
    return (step) => {
      const { state } = step.actor;
      if (state.database.indexes.length === 0) return undefined;
      for (const { position } of acknowledged(step)) {
        for (const { key } of recordAt(state.wal.log, getLsn(position))?.changes ?? []) {
          const error = findIndexError(state, key);
          if (error !== undefined) return error;
        }
      }
      return undefined;
    };
  },
});
