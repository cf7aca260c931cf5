import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { type LogCursors, readNewlyCommitted } from "../recorders/committed-records.ts";
import { formatRequestLabel } from "../request-label.ts";

/**
 * Checks that records commit in the order of the ballots in which they were created. A record holds
 * the result of a write, which depends on the records before it. If the record commits after
 * different predecessors, it can expose writes that never committed.
 */
export const recordsCommitInBallotOrder = defineInvariant({
  name: "records-commit-in-ballot-order",
  label: "records commit in ballot order",
  aspect: "other",
  violation: "a record committed after one from a later leader",
  statement: "A record never commits after a record that a later leader created.",
  source: "primary order (Junqueira, Reed and Serafini, Zab, DSN 2011)",
  watches: [replica],
  subscriptions: [subscribe(replica, { effects: ["persist"], changes: ["committed"] })],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    const cursors: LogCursors = new Map();
    const creationBallots = new Map<string, number>();
    const persisted = new Set<string>();
    let newestBallot = 0;
    return ({ actor, effects }) => {
      const { address, state } = actor;
      for (const effect of effects) {
        if (effect.kind !== "persist" || effect.record.kind !== "records") continue;
        // The replica that creates a record is the first to persist it, whatever its role afterward.
        for (const record of effect.record.records) {
          const name = nameRecord(record);
          // A negative request ID marks an internal record.
          if (record.request < 0 || persisted.has(`${name} ${record.ballot}`)) continue;
          persisted.add(`${name} ${record.ballot}`);
          // `origin` is set if a new leader proposes an earlier leader's record again.
          const isInherited = record.origin !== undefined && creationBallots.has(name);
          if (!isInherited) creationBallots.set(name, record.ballot);
        }
      }
      for (const record of readNewlyCommitted(cursors, state)) {
        const creationBallot = creationBallots.get(nameRecord(record));
        if (creationBallot === undefined) continue;
        count();
        if (creationBallot < newestBallot)
          return `${address} committed ${formatRequestLabel(record.request)} at position ${record.lsn}, which is left over from a replaced log`;
        newestBallot = creationBallot;
      }
      return undefined;
    };
  },
});

const nameRecord = ({ lsn, request }: LogRecord): string => `${lsn} ${request}`;
