import { type History, isWrite, type Operation } from "../../../sim/client/history.ts";
import { classifyFailure } from "../../../sim/client/request-classes.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../contracts/property.ts";

/** Every final read gets a response. It does not examine writes. */
export const recoversAfterHealing = defineHistoryCheck({
  needsAudit: true,
  name: "recovers-after-healing",
  label: "recovers after faults",
  aspect: "availability",
  violation: "no recovery after the faults ended",
  statement: "After all faults have healed, the system responds to strong reads again.",
  source: "liveness after healing, as in TigerBeetle's VOPR",

  check(history) {
    const { answered, failed } = classifyFinalReads(history);
    const checked = answered + failed.length;
    const [first] = failed;
    if (first !== undefined) {
      return {
        verdict: "broken",
        checked,
        reason: `${failed.length} of ${counted(checked, "item")} could not be read after all faults had healed; the first was ${first.key} (${first.error ?? "no response"})`,
        at: first.invoked,
        operations: failed.slice(0, 10).map(({ request }) => request),
      };
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no final read completed" };
    return {
      verdict: "holds",
      checked,
      reason: `all ${counted(checked, "final read")} got a response`,
    };
  },
});

/** Also fails if writes were attempted from `deadline` on, in µs, and all of them failed. */
export const recoversWritesAfterHealing = (deadline: number): HistoryCheck =>
  defineHistoryCheck({
    ...recoversAfterHealing,
    statement:
      "After all faults have healed, the system responds to writes and strong reads again.",
    check(history, ...rest) {
      const reads = recoversAfterHealing.check(history, ...rest);
      const writes = history.operations.filter((each) => each.invoked >= deadline && isWrite(each));
      const [first] = writes;
      const isStuck = writes.every((write) => classifyFailure(write)?.cause === "failed");
      if (reads.verdict === "broken" || first === undefined || !isStuck) return reads;
      return {
        verdict: "broken",
        checked: writes.length,
        reason: `no write succeeded once all faults had healed and the recovery time had passed; the first of ${counted(writes.length, "attempt")} was on ${first.key} (${first.error ?? "no response"})`,
        at: first.invoked,
        operations: writes.slice(0, 10).map(({ request }) => request),
      };
    },
  });

/**
 * Counts the items whose final read got a response, and lists the first failed attempt for each
 * other item. A throttling error counts as a response. If an item's only attempt was still in
 * flight when the run ended, the item counts as failed only if its client got no response to any
 * final read.
 */
export function classifyFinalReads({ operations }: History): {
  readonly answered: number;
  readonly failed: readonly Operation[];
} {
  const reads = operations.filter(({ phase }) => phase === "audit");
  const responses = reads.filter(
    ({ outcome, throttle }) => outcome === "ok" || throttle !== undefined,
  );
  const answered = new Set(responses.map(({ key }) => key));
  const served = new Set(responses.map(({ client }) => client));
  const failed = new Map<string, Operation>();
  for (const read of reads) {
    const isInFlight = read.error === undefined && served.has(read.client);
    if (!isInFlight && !answered.has(read.key) && !failed.has(read.key)) failed.set(read.key, read);
  }
  return { answered: answered.size, failed: [...failed.values()] };
}
