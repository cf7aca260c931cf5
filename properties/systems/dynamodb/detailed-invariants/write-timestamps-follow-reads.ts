import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withTransactions } from "../groups/replica-filters.ts";
import { followCommitted } from "../recorders/committed-records.ts";

/**
 * Compares each write's timestamp with earlier reads of the item. Across leaders, the rule depends on
 * clocks, so once a replica's clock has been wrong, only reads of the same leader and ballot count.
 */
export const writeTimestampsFollowReads = defineInvariant({
  name: "write-timestamps-follow-reads",
  label: "write timestamps follow reads",
  aspect: "other",
  violation: "a write was ordered before an earlier read",
  statement: "After a timestamped read of an item, no write to it takes an earlier timestamp.",
  source: "ATC '23, §4; timestamp ordering (Bernstein and Goodman 1981)",
  watches: [replica],
  appliesTo: withTransactions,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const readCommitted = followCommitted();
    const requests = new Map<number, { readonly key: string; readonly stamp?: number }>();
    const lastRead = new Map<string, number>();
    const lastWritten = new Map<string, number>();
    let hasClockError = false;
    return (step) => {
      const { actor, event, effects } = step;
      const { address, state, clock } = actor;
      hasClockError ||= clock !== (world.now as number);
      const nameRead = (key: string): string =>
        hasClockError ? `${address} ${state.promised} ${key}` : `${state.setup.table} ${key}`;
      if (
        event?.kind === "message" &&
        event.message.kind === "forward" &&
        event.message.request.kind === "read-part"
      ) {
        requests.set(event.message.request.request, event.message.request);
      }
      for (const effect of effects) {
        if (effect.kind !== "send" || effect.message.kind !== "done") continue;
        const read = requests.get(effect.message.request);
        if (read?.stamp !== undefined)
          lastRead.set(
            nameRead(read.key),
            Math.max(read.stamp, lastRead.get(nameRead(read.key)) ?? 0),
          );
      }
      for (const { key, lsn, extras, deleteStamp } of readCommitted(step)?.records ?? []) {
        const writeTimestamp = deleteStamp ?? extras?.stamp;
        const item = `${state.setup.table} ${key}`;
        if (writeTimestamp === undefined || writeTimestamp === lastWritten.get(item)) continue;
        lastWritten.set(item, writeTimestamp);
        const read = lastRead.get(nameRead(key));
        if (read === undefined) continue;
        count();
        if (writeTimestamp < read)
          return `${address} wrote ${JSON.stringify(key)} at position ${lsn} with timestamp ${writeTimestamp}, after a read with timestamp ${read}`;
      }
      return undefined;
    };
  },
});
