import test from "ava";
import type { Unit } from "../plan.ts";
import { crashLine, type SeedLine } from "../seed-line.ts";
import type { Answer, Answers } from "./exchange.ts";
import { newLedger } from "./ledger.ts";

const units = Array.from({ length: 40 }, (_, index): Unit => ({ scenario: "s", seed: index + 1 }));
const line = (unit: Unit): SeedLine => crashLine(unit, new Error("some"));
const none: Answers = new Map();

/** A ledger of forty units, and what it has passed on. */
function begun(wants: (unit: Unit) => boolean = () => true) {
  const taken: number[] = [];
  const take = ({ seed }: SeedLine) => void taken.push(seed);
  const manner = { changes: {} };
  const ledger = newLedger({ session: "x", part: 1, manner }, units, { take, wants });
  ledger.handOutMore(none);
  return {
    ledger,
    taken,
    /** The seeds in each batch that is out. */
    seeds: () => [...ledger.out.values()].map((batch) => batch.units.map(({ seed }) => seed)),
    /** The same answer for every batch that is out. */
    allAre: (answer: Answer): Answers =>
      new Map([...ledger.out.keys()].map((name) => [name, answer])),
  };
}

test("it begins with single units, and makes batches worth their handling when it knows how long they take", (t) => {
  const { ledger, seeds, taken } = begun();
  t.deepEqual(seeds(), [[1], [2], [3], [4]]);
  const judged = [...ledger.out].map(
    ([name, batch]) =>
      [name, { kind: "judged", lines: batch.units.map(line), milliseconds: 10 }] as const,
  );
  t.deepEqual(ledger.settle(new Map(judged)), ["x-1-1", "x-1-2", "x-1-3", "x-1-4"]);
  t.deepEqual(taken, [1, 2, 3, 4]);
  ledger.handOutMore(none);
  t.true(seeds().every((batch) => batch.length > 5));
});

test("as many batches lie ready as are being judged", (t) => {
  const { ledger, allAre } = begun();
  ledger.handOutMore(allAre({ kind: "active" }));
  t.is(ledger.out.size, 8);
  ledger.handOutMore(allAre({ kind: "active" }));
  t.is(ledger.out.size, 16);
  ledger.handOutMore(allAre({ kind: "waiting" }));
  t.is(ledger.out.size, 16);
});

test("what a worker has left of its batch is handed out again, first of all", (t) => {
  const { ledger, seeds, taken } = begun();
  ledger.settle(new Map([["x-1-2", { kind: "judged", lines: [], milliseconds: 1 }]]));
  t.deepEqual(taken, []);
  ledger.handOutMore(none);
  t.deepEqual(seeds().slice(0, 4), [[1], [3], [4], [2]]);
});

test("what nobody wants any more is taken back, unless somebody is at it", (t) => {
  let isOver = false;
  const { ledger, allAre } = begun(() => !isOver);
  isOver = true;
  t.false(ledger.isWanted());
  t.deepEqual(ledger.settle(allAre({ kind: "active" })), []);
  t.is(ledger.settle(allAre({ kind: "waiting" })).length, 4);
  ledger.handOutMore(none);
  t.is(ledger.out.size, 0);
});

test("a batch that no worker survives ends the sweep with its name", (t) => {
  const { ledger, allAre } = begun();
  t.throws(() => ledger.settle(allAre({ kind: "failed", reason: "no memory" })), {
    message: "no worker could judge s from seed 1: no memory",
  });
});
