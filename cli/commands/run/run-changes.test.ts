import test from "ava";
import { describeRunChanges } from "./run-changes.ts";

test("exactly the changes that flags make to a scenario are described", (t) => {
  t.deepEqual(describeRunChanges({}), []);
  const changes = describeRunChanges({
    weather: 3,
    pct: 2,
    for: "5s",
    mainOnly: true,
    workload: { from: "day.csv", scale: 10 },
  });
  t.deepEqual(
    changes.map(({ name }) => name),
    ["random faults", "random scheduling", "custom workload", "shortened", "skipped"],
  );
  t.is(changes[2]!.text, "day.csv, 10 times as fast");
});
