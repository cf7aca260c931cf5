/**
 * The items that a replayed log assumes must be preloaded, or the bill would be that of an empty
 * table.
 */

import test from "ava";
import { recorded } from "../../../sim/client/workload/workload.ts";
import aRecordedDay from "../../catalog/generated/request-log-replay.generated.ts";
import { readRequestLog } from "../../inputs/request-log/read-log.ts";
import { runScenario } from "../run.ts";

const replay = (...lines: string[]) => {
  const log = readRequestLog(["time,operation,key,bytes,consistent", ...lines]);
  const workload = recorded({ log, reads: "eventual" });
  const options = { seed: 7, workload, mode: "fast", record: false } as const;
  return runScenario(aRecordedDay, options).recording.result;
};

const bills: readonly (readonly [what: string, lines: string[], read: number, write: number])[] = [
  ["a read of 20,000 bytes", ["0,GetItem,k,20000,"], 2.5, 0],
  ["a strong one", ["0,GetItem,k,20000,true"], 5, 0],
  ["a read of 420 bytes", ["0,GetItem,k,420,"], 0.5, 0],
  ["a delete of 20,000 bytes", ["0,DeleteItem,k,20000,"], 0, 20],
  ["300 bytes over 20,000", ["0,GetItem,k,20000,", "1,PutItem,k,300,"], 2.5, 20],
  ["a key that never had an item", ["0,GetItem,k,0,"], 0.5, 0],
  ["an item that the log creates", ["0,PutItem,k,300,", "1,GetItem,k,300,"], 0.5, 1],
];

for (const [what, lines, read, write] of bills) {
  test(`${what} consumes ${read} RCU and ${write} WCU`, (t) => {
    const { cases, verdict, sentence } = replay(...lines);
    const { readUnits, writeUnits } = cases[0]!.measures;
    t.is(readUnits?.value, read);
    t.is(writeUnits?.value ?? 0, write);
    t.not(verdict, "broken", sentence);
  });
}

test("preloaded items are in every partition and survive partition changes", (t) => {
  const keys = Array.from({ length: 200 }, (_, at) => `user-${at}`);
  const { cases, verdict, sentence } = replay(
    ...keys.map((key, at) => `${at / 100},GetItem,${key},5000,`),
    ...keys.map((key, at) => `${2 + at / 100},UpdateItem,${key},5000,`),
  );
  t.is(verdict, "holds", sentence);
  t.is(cases[0]!.measures.readUnits?.value, 200);
  t.is(cases[0]!.measures.writeUnits?.value, 1_000);
});

test("a table is assumed to have served its log before, so it can serve the replay [slow]", (t) => {
  const lines = Array.from({ length: 12_000 }, (_, at) => {
    return `${at / 6_000},PutItem,user-${at},100,`;
  });
  const { cases } = replay(...lines);
  t.is(cases[0]!.settings.find(({ name }) => name === "peakWrite")?.value, "6000");
  t.is(cases[0]!.measures.requestsServed?.value, 1);
});
