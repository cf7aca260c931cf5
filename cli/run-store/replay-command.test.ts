import test from "ava";
import { replayCommand } from "./replay-command.ts";

const least = { scenario: "leader-crash", seed: 7, mode: "fast", changes: {} } as const;

test("the shortest replay command has only the scenario and seed", (t) => {
  t.is(replayCommand(least), "npx quorate run leader-crash --seed 7");
});

test("the replay command includes every parameter that affects the run", (t) => {
  t.is(
    replayCommand({
      ...least,
      mode: "check",
      changes: { leaderLease: "3s", bug: "no-lease-wait" },
      workload: { from: "requests.csv", scale: 2 },
      maxEvents: 500,
    }),
    "npx quorate run leader-crash --seed 7 --set leaderLease=3s --set bug=no-lease-wait " +
      "--workload requests.csv --scale 2 --max-events 500 --check",
  );
});

test("arguments with shell metacharacters are quoted", (t) => {
  t.is(
    replayCommand({ ...least, workload: { from: "it's; here.csv", scale: 1 } }),
    "npx quorate run leader-crash --seed 7 --workload 'it'\\''s; here.csv'",
  );
});
