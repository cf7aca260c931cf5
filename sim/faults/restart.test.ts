import test from "ava";
import { faultWindow, noted, runPingCluster } from "./ping.test-helper.ts";
import { restart } from "./restart.ts";

test("a restart without an end time is immediate", (t) => {
  const run = runPingCluster([restart({ machine: "storage-a", from: faultWindow.from })]);
  const starts = noted(run, "storage-a", "started");
  t.deepEqual(
    starts.map(({ at }) => at),
    [0, faultWindow.from],
  );
  t.true(starts[1]!.records.length >= 148);
});

test("a restart with an end time keeps the machine down until then", (t) => {
  const run = runPingCluster([restart({ machine: "storage-a", ...faultWindow })]);
  const starts = noted(run, "storage-a", "started").map(({ at }) => at);
  t.deepEqual(starts, [0, faultWindow.until]);
});

test("a restart does not affect other machines", (t) => {
  const run = runPingCluster([restart({ machine: "storage-a", ...faultWindow })]);
  t.is(noted(run, "storage-b", "started").length, 1);
  t.is(noted(run, "storage-a-2", "started").length, 1);
});
