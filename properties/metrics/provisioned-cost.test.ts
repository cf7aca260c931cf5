import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { at, seconds } from "../../sim/kernel/time.ts";
import { computeBreakEvenUtilization } from "../../sim/parts/items/prices.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { provisionedBill } from "./cost-measures.ts";

const [base] = readSample("# an operation\nclient-1 put k=1 0..1 ok").history.operations;

const asked = (second: number, kind: "put" | "get", units: number): Operation => ({
  ...base!,
  kind,
  units,
  invoked: at(seconds(second)),
});

const near = (one: number | undefined, other: number): boolean =>
  one !== undefined && Math.abs(one - other) < 1e-6 * other;

test("fully used provisioned capacity costs the break-even fraction of the on-demand price", (t) => {
  const operations = [0, 1, 2].flatMap((second) => [
    asked(second, "put", 36),
    asked(second, "get", 36),
  ]);
  const { provisionedCost, capacityUtilization, provisionedToOnDemandCostRatio } = provisionedBill({
    operations,
  });
  // 3 s of 36 WCU at $0.00065 per hour and 36 RCU at $0.00013 per hour.
  t.true(near(provisionedCost?.value, (3 * 36 * (650 + 130)) / 3_600));
  t.is(capacityUtilization?.value, 1);
  t.true(near(provisionedToOnDemandCostRatio?.value, computeBreakEvenUtilization("write")));
});

test("peak capacity is billed from the first second to the last, including idle seconds", (t) => {
  const operations = [asked(2, "put", 30), asked(11, "put", 10)];
  const { provisionedCost, capacityUtilization, provisionedToOnDemandCostRatio } = provisionedBill({
    operations,
  });
  t.true(near(provisionedCost?.value, (10 * 30 * 650) / 3_600));
  t.true(near(capacityUtilization?.value, 40 / 300));
  t.true(
    near(provisionedToOnDemandCostRatio?.value, (computeBreakEvenUtilization("write") * 300) / 40),
  );
});

test("a bill can be computed for a year of seconds with requests [slow]", (t) => {
  const operations = Array.from({ length: 200_000 }, (_, place) => asked(place * 158, "put", 1));
  t.true(provisionedBill({ operations }).provisionedCost!.value > 0);
});

test("there is no bill if nothing was consumed", (t) => {
  t.deepEqual(provisionedBill({ operations: [asked(0, "get", 0)] }), {});
});
