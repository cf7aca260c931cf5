import test from "ava";
import leaderCrash from "../../../scenarios/catalog/generated/leader-crash.generated.ts";
import leaderElection from "../../../scenarios/catalog/generated/leader-election.generated.ts";
import quorumWrites from "../../../scenarios/catalog/generated/quorum-writes.generated.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { createCaseView } from "../../viewer/case-view.ts";
import { binRequests, listBinEdges } from "../../viewer/request-rows.ts";
import { buildOutcomeRows, buildTimeline } from "./request-charts.ts";

function listViews(scenario: Scenario, seed: number) {
  const { cases } = runScenario(scenario, { seed, mode: "fast", record: true }).recording;
  return cases.map((each, index) => createCaseView(each, index + 1));
}

test("a bracket names the zone whose outage was longer than that of the others [slow]", (t) => {
  const [writes] = buildOutcomeRows(listViews(leaderCrash, 3)[0]!, 70);
  t.deepEqual(
    writes!.brackets!.map(({ label }) => label.replace(/\s/g, " ")),
    ["no writes for 1.65 s (1.69 s from zone a)"],
  );
});

for (const scenario of [leaderCrash, leaderElection, quorumWrites])
  test(`no bar of served writes lies inside an outage of ${scenario.name} [slow]`, (t) => {
    for (const view of [1, 2, 3, 4, 5].flatMap((seed) => listViews(scenario, seed))) {
      const rows = buildOutcomeRows(view, 70);
      const [row, chart] = [rows[0]!, buildTimeline(view, rows)];
      const brackets = row.brackets!.filter(({ label }) =>
        /^(no writes|.* rolled back) for/.test(label),
      );
      for (const count of [20, 30, 200]) {
        const edges = listBinEdges(row, chart, count);
        const { series } = binRequests(row, view.allRequests, edges, chart.bands);
        const served = series.filter(({ name }) => /^(served|slow)/.test(name));
        for (const { from, until, label } of brackets) {
          const isInside = (bin: number) => edges[bin]! < until && edges[bin + 1]! > from + 1;
          const bars = served.flatMap(({ values }) =>
            values.filter((it, bin) => it && isInside(bin)),
          );
          t.deepEqual(bars, [], `${view.recording.result.name}, ${count} bins: ${label}`);
        }
      }
    }
  });
