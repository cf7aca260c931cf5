import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import billing from "../../catalog/cost/billing.ts";
import leaderZoneOutage from "../../catalog/generated/leader-zone-outage.generated.ts";
import myTable from "../../catalog/generated/my-table.generated.ts";
import aRecordedDay from "../../catalog/generated/request-log-replay.generated.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import { applyWorkloadOverrides } from "./workload-overrides.ts";
import { prepareForOtherWorkload } from "./workload-replacement.ts";

const asked = (scenario: Scenario) =>
  prepareForOtherWorkload(scenario).cases.flatMap(({ expect }) =>
    expect.map(({ property }) => property.name),
  );

test("replacing the workload drops checks of specific numbers, coverage marks and times", (t) => {
  t.deepEqual(new Set(asked(billing)), new Set(["consumed-capacity-is-correct"]));
  t.deepEqual(asked(leaderZoneOutage), [
    "acknowledged-writes-survive",
    "linearizable",
    "replicas-converge",
  ]);
});

test("every write of a replayed log must be on every replica at the end", (t) => {
  t.deepEqual(asked(aRecordedDay), ["acknowledged-writes-survive", "replicas-converge"]);
});

test("a read-only workload gets only the checks that apply to it [slow]", (t) => {
  const { cases, verdict, sentence } = runScenario(
    applyWorkloadOverrides(myTable, { writes: 0, length: seconds(1) }),
    { seed: 1, mode: "fast", record: false },
  ).recording.result;
  t.is(verdict, "holds");
  t.regex(sentence, /^Yes\. The table served all \d+ requests/);
  t.false(cases[0]!.properties.some(({ checked }) => checked === 0));
});
