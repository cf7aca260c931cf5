import test from "ava";
import { createCrashLine, type SeedLine } from "../../../formats/seed-line.ts";
import type { SweepUnit } from "../../../formats/sweep-plan.ts";
import type { BatchStatus, BatchStatuses } from "./exchange.ts";
import { createLedger } from "./ledger.ts";

const units = Array.from(
  { length: 40 },
  (_, index): SweepUnit => ({ scenario: "s", seed: index + 1 }),
);
const line = (unit: SweepUnit): SeedLine => createCrashLine(unit, new Error("some"));
const none: BatchStatuses = new Map();

/** Creates a ledger of 40 runs and records the results that it delivers. */
function setUpLedger(wants: (unit: SweepUnit) => boolean = () => true) {
  const taken: number[] = [];
  const take = ({ seed }: SeedLine) => void taken.push(seed);
  const sharedOptions = { changes: {} };
  const ledger = createLedger({ session: "x", part: 1, sharedOptions }, units, {
    onResult: take,
    shouldStart: wants,
  });
  ledger.refillQueue(none);
  return {
    ledger,
    taken,
    /** Returns the seeds of each dispatched batch. */
    seeds: () => [...ledger.inFlight.values()].map((batch) => batch.units.map(({ seed }) => seed)),
    /** Returns the same status for every dispatched batch. */
    allAre: (answer: BatchStatus): BatchStatuses =>
      new Map([...ledger.inFlight.keys()].map((name) => [name, answer])),
  };
}

test("batches start with one run and grow once run times are known", (t) => {
  const { ledger, seeds, taken } = setUpLedger();
  t.deepEqual(seeds(), [[1], [2], [3], [4]]);
  const judged = [...ledger.inFlight].map(
    ([name, batch]) =>
      [name, { kind: "completed", lines: batch.units.map(line), milliseconds: 10 }] as const,
  );
  t.deepEqual(ledger.settle(new Map(judged)), ["x-1-1", "x-1-2", "x-1-3", "x-1-4"]);
  t.deepEqual(taken, [1, 2, 3, 4]);
  ledger.refillQueue(none);
  t.true(seeds().every((batch) => batch.length > 5));
});

test("as many batches are queued as are active", (t) => {
  const { ledger, allAre } = setUpLedger();
  ledger.refillQueue(allAre({ kind: "active" }));
  t.is(ledger.inFlight.size, 8);
  ledger.refillQueue(allAre({ kind: "active" }));
  t.is(ledger.inFlight.size, 16);
  ledger.refillQueue(allAre({ kind: "waiting" }));
  t.is(ledger.inFlight.size, 16);
});

test("the unfinished runs of a batch are dispatched again first", (t) => {
  const { ledger, seeds, taken } = setUpLedger();
  ledger.settle(new Map([["x-1-2", { kind: "completed", lines: [], milliseconds: 1 }]]));
  t.deepEqual(taken, []);
  ledger.refillQueue(none);
  t.deepEqual(seeds().slice(0, 4), [[1], [3], [4], [2]]);
});

test("a batch that is no longer needed is withdrawn unless a worker is running it", (t) => {
  let isOver = false;
  const { ledger, allAre } = setUpLedger(() => !isOver);
  isOver = true;
  t.false(ledger.shouldContinue());
  t.deepEqual(ledger.settle(allAre({ kind: "active" })), []);
  t.is(ledger.settle(allAre({ kind: "waiting" })).length, 4);
  ledger.refillQueue(none);
  t.is(ledger.inFlight.size, 0);
});

test("a batch that fails on every worker ends the sweep with an error that names it", (t) => {
  const { ledger, allAre } = setUpLedger();
  t.throws(() => ledger.settle(allAre({ kind: "failed", reason: "no memory" })), {
    message: "no worker could complete the batch of s that starts at seed 1: no memory",
  });
});
