import test from "ava";
import { buildScenario } from "../inputs/scenario-file/build-scenario.ts";
import { listTimeline } from "./timeline.ts";

test("the timeline has faults, Region switches and table changes in time order", (t) => {
  const scenario = buildScenario({
    systems: ["dynamodb"],
    table: { regions: ["us-east-1", "us-west-2"], wcu: 50, rcu: 60 },
    faults: [
      { at: "4s", "switch-region": "us-west-2" },
      { at: "3s", crash: "storage-us_east_1-a-1", for: "1s" },
      { at: "2s", "update-table": { wcu: 80 } },
      { at: "1s", "add-index": { name: "by-state", partitionKey: "state" } },
    ],
    randomFaults: { intensity: 1 },
  });
  t.deepEqual(
    listTimeline(scenario, scenario.cases[0]).map(({ label }) => label),
    [
      "random faults",
      "creation of GSI by-state at 1 s",
      "change of the table to 60 RCU and 80 WCU at 2 s",
      "storage-us_east_1-a-1 down from 3 s to 4 s",
      "switch of the clients to us-west-2 at 4 s",
    ],
  );
});
