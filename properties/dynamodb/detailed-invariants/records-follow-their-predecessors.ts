import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { watchEachGroup } from "../groups/per-group-watcher.ts";
import { type LogCursors, readNewlyCommitted } from "../recorders/committed-records.ts";
import { countingWatcher } from "./counting-watcher.ts";

/**
 * A record holds the result of a write, which depends on the records before it. If it commits after
 * different predecessors, it can expose writes that never committed.
 */
export const recordsFollowTheirPredecessors: Invariant = {
  kind: "invariant",
  name: "records-follow-their-predecessors",
  statement: "A record never commits after a record that a later leader created.",
  source: "primary order (Junqueira, Reed and Serafini, Zab, DSN 2011)",
  watches: [replica],
  onOccasion: true,
  watch: watchEachGroup(() => {
    const cursors: LogCursors = new Map();
    const creators = new Map<string, number>();
    let newest = 0;
    return countingWatcher((step, count) => {
      const {
        who: { address, state },
        effects,
      } = step.by(replica)!;
      for (const effect of state.role === "leader" ? effects : []) {
        if (effect.kind !== "persist" || effect.record.kind !== "records") continue;
        for (const record of effect.record.records)
          if (record.request >= 0) creators.set(nameRecord(record), state.promised);
      }
      for (const record of readNewlyCommitted(cursors, state)) {
        const creator = creators.get(nameRecord(record));
        if (creator === undefined) continue;
        count();
        if (creator < newest)
          return `${address} committed r${record.request} at position ${record.lsn}, which is left over from a replaced log`;
        newest = creator;
      }
      return undefined;
    });
  }),
};

const nameRecord = ({ lsn, request }: LogRecord): string => `${lsn} ${request}`;
