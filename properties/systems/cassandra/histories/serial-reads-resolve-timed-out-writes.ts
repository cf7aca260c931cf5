import { getEnd, getStart } from "../../../../sim/client/event-order.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { defineHistoryCheck } from "../../../contracts/property.ts";
import { findTimedOutWrites } from "./timed-out-writes.ts";

/**
 * Checks that a SERIAL read decides the outcome of a timed-out write. Clients rely on this,
 * although linearizability alone would let the write take effect at any later time. Only puts of
 * unique values are checked.
 */
export const serialReadsResolveTimedOutWrites = defineHistoryCheck({
  name: "serial-reads-resolve-timed-out-writes",
  label: "SERIAL reads resolve timed-out writes",
  aspect: "consistency",
  violation: "a timed-out write appeared after a SERIAL read",
  statement:
    "After a conditional write times out, either the next SERIAL read returns its value or no later read does.",
  source: "Cassandra's manual, lightweight transactions; CASSANDRA-12126",

  check({ operations }) {
    let checked = 0;
    for (const { write, afterwards } of findTimedOutWrites(operations)) {
      const { key, argument } = write;
      checked += 1;
      const misses = afterwards.filter(({ result }) => result !== argument);
      const firstMissTime = misses.reduce((first, read) => Math.min(first, getEnd(read)), Infinity);
      const later = afterwards.find(
        (read) => getStart(read) > firstMissTime && read.result === argument,
      );
      if (later === undefined) continue;
      const miss = misses.find((read) => getEnd(read) === firstMissTime)!;
      const reason = `r${write.request} wrote ${argument} to ${key} and timed out; read r${miss.request} did not return that value, but the later read r${later.request} did`;
      const evidence = [write, miss, later].map(({ request }) => request);
      return { verdict: "broken", checked, reason, operations: evidence };
    }
    const reason =
      checked === 0
        ? "no SERIAL read followed a timed-out write"
        : `the outcome of ${counted(checked, "timed-out write")} was decided by the next SERIAL read`;
    return { verdict: checked === 0 ? "unknown" : "holds", checked, reason };
  },
});
