import test from "ava";
import { describeScaling } from "./messages.ts";

test("a trace rounds consumed capacity to one decimal", (t) => {
  const totals = [{ table: "orders", read: 1.26, write: 40 }];
  t.regex(
    describeScaling({ kind: "consumed", minute: 2, life: 0, totals }),
    /minute 2: 1\.3 read, 40 written of orders/,
  );
});
