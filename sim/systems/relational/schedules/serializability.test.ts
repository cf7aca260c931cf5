import test from "ava";
import { engines } from "../isolation.ts";
import { drawSchedules, initialRows, simulate } from "./random-schedules.test-helper.ts";
import { hasSerialOrder } from "./serial-order.test-helper.ts";

const schedules = drawSchedules("serial order", 400);

for (const engine of engines) {
  const findUnordered = (level: string): string | undefined =>
    schedules.find((each) => !hasSerialOrder(each, simulate(engine, level, each), initialRows));

  test(`every serializable result has a serial order (${engine})`, (t) => {
    t.is(findUnordered("serializable"), undefined);
  });

  test(`some repeatable read result has no serial order (${engine})`, (t) => {
    t.not(findUnordered("repeatable-read"), undefined);
  });
}

test("the checker rejects an insert that lands between two updates of all rows", (t) => {
  const schedule = "w1(all+1) i2(z=5) c2 w1(all+1) c1";
  const check = (secondUpdate: string, rows: string): boolean => {
    const results = ["2 changed", "1 changed", "done", secondUpdate, "done"];
    return hasSerialOrder(schedule, { results, rows }, initialRows);
  };
  t.false(check("3 changed", "x=12,y=22,z=6"));
  t.false(check("2 changed", "x=12,y=22,z=6"));
  t.true(check("2 changed", "x=12,y=22,z=5"));
});
