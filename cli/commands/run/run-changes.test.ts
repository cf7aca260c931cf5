import test from "ava";
import { runChanges } from "./run-changes.ts";

test("whatever a flag changes in a scenario is told, and nothing else", (t) => {
  t.deepEqual(runChanges({}), []);
  const changes = runChanges({
    weather: 3,
    pct: 2,
    for: "5s",
    mainOnly: true,
    workload: { from: "day.csv", scale: 10 },
  });
  t.deepEqual(
    changes.map(({ name }) => name),
    ["random faults", "random order", "another load", "cut short", "left out"],
  );
  t.is(changes[2]!.text, "day.csv, 10 times as fast");
});
