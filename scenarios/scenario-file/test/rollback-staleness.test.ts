import { readFileSync } from "node:fs";
import test from "ava";
import { precedes } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { runFile } from "../run-file.test-helper.ts";

test("quorum-writes counts only the reads that missed a write at W=1", async (t) => {
  const file = new URL("../../catalog/core/quorum-writes.yaml", import.meta.url);
  const text = readFileSync(file, "utf8").split("\ncatalog:")[0]!;
  const { cases } = (await runFile(text, { seed: 7 })).result;
  t.is(cases.find(({ name }) => name.includes("W=1"))!.metrics!.staleReads, 3 / 24);
});

/** Bounds the stale reads without positions. Every put has a value of its own. */
function boundStaleReads(operations: readonly Operation[]) {
  const bounds = { min: 0, max: 0 };
  for (const read of operations) {
    if (read.kind !== "get" || read.outcome !== "ok" || read.phase !== "load") continue;
    const puts = operations.filter(({ kind, key }) => kind === "put" && key === read.key);
    const sources = puts.filter(({ argument }) => argument === read.result);
    const others = puts.filter(
      (put) => put.outcome === "ok" && precedes(put, read) && !sources.includes(put),
    );
    const isOlder = (other: Operation) =>
      sources.every((source) => source.outcome === "ok" && precedes(source, other));
    if (others.some(isOlder)) bounds.min += 1;
    if (others.some((other) => !sources.some((source) => precedes(other, source)))) bounds.max += 1;
  }
  return bounds;
}

for (const [system, duration, settings] of [
  ["dynamodb", 6, "writeQuorum: 1"],
  ["mongodb:w:1", 25, ""],
  ["postgres:local", 50, ""],
] as const) {
  test(`the stale reads after a rollback agree with their values on ${system}`, async (t) => {
    const { cases } = await runFile(
      `systems: ["${system}"]
${settings && `settings: { ${settings} }`}
workload: { rate: ${Math.ceil(200 / duration)}/s, writes: 50%, reads: eventual, keys: 5 }
faults: [{ at: 1s, partition: [a, [b, c]], for: ${duration - 3}s }]
duration: ${duration}s`,
      { record: true },
    );
    const { operations, result } = cases[0]!;
    t.is(result.facts!.writes.losses[0]!.kind, "rolled-back");
    const reads = operations.filter(
      ({ kind, outcome, phase }) => kind === "get" && outcome === "ok" && phase === "load",
    );
    const stale = Math.round(result.measures.staleReads!.value * reads.length);
    const { min, max } = boundStaleReads(operations);
    t.true(min <= stale && stale <= max, `${stale} is outside ${min} to ${max}`);
  });
}
