import test from "ava";
import { parseLedgerStatus } from "./ledger.ts";

const createEntry = (completed: number, padding = ""): string =>
  JSON.stringify({ stage: "completed", stamp: 7, completed, actions: [{ key: padding }] });

test("the status cache evicts old entries, which then parse to the same status", (t) => {
  const first = parseLedgerStatus(createEntry(0));
  t.like(first, { stage: "completed", stamp: 7, completed: 0 });
  t.is(parseLedgerStatus(createEntry(0)), first);

  const times = Array.from({ length: 1_024 }, (_, index) => index + 1);
  t.true(times.every((time) => parseLedgerStatus(createEntry(time)).completed === time));

  const reparsed = parseLedgerStatus(createEntry(0));
  t.not(reparsed, first);
  t.deepEqual(reparsed, first);
  t.is(parseLedgerStatus(createEntry(0)), reparsed);
});

test("the status cache does not keep long entries", (t) => {
  const entry = createEntry(1, "x".repeat(4_096));
  t.not(parseLedgerStatus(entry), parseLedgerStatus(entry));
  t.like(parseLedgerStatus(entry), { completed: 1 });
});
