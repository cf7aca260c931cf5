import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import billing from "../../catalog/cost/billing.ts";
import myTable from "../../catalog/general/my-table.ts";
import aRecordedDay from "../../catalog/general/request-log-replay.ts";
import leaderZoneOutage from "../../catalog/partitions/leader-zone-outage.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import { underAnotherLoad } from "./under-another-load.ts";
import { underToldLoad } from "./workload-overrides.ts";

const asked = (scenario: Scenario) =>
  underAnotherLoad(scenario).cases.flatMap(({ expect }) =>
    expect.map(({ property }) => property.name),
  );

test("another load is not asked for the numbers, marks and instants of the scenario's own", (t) => {
  t.deepEqual(new Set(asked(billing)), new Set(["units-counted-equal-units-computed"]));
  t.deepEqual(asked(leaderZoneOutage), [
    "acknowledged-writes-survive",
    "linearizable",
    "replicas-converge",
  ]);
});

test("of a log that is replayed, every write must be there at the end, on every replica", (t) => {
  t.deepEqual(asked(aRecordedDay), ["acknowledged-writes-survive", "replicas-converge"]);
});

test("a load that only reads is judged by what can be known of it", (t) => {
  const { cases, verdict, sentence } = runScenario(
    underToldLoad(myTable, { writes: 0, length: seconds(1) }),
    { seed: 1, changes: {}, mode: "fast", record: false },
  ).recording.result;
  t.is(verdict, "holds");
  t.regex(sentence, /^\d+ reads answered/);
  t.false(cases[0]!.properties.some(({ checked }) => checked === 0));
});
