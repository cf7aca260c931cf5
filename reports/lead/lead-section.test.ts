import test from "ava";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { renderLeadSection } from "./lead-section.ts";

const file = `systems:
  - { system: dynamodb, label: lease 1s, settings: { leaderLease: 1s } }
  - { system: dynamodb, label: lease 2s, settings: { leaderLease: 2s } }
  - { system: dynamodb, label: lease 4s, settings: { leaderLease: 4s } }
workload: { rate: 10/s, writes: 50%, reads: strong, keys: 10 }
faults: [{ at: 2s, crash: leader, for: 6s }]
duration: 10s`;

test("the lead picture draws every system of a file [slow]", async (t) => {
  const options = { seed: 1, mode: "fast", record: true } as const;
  const { result, cases } = runScenario(await parseScenario(file), options).recording;
  const views = cases.map((each, index) => createCaseView(each, index + 1, 3));
  for (const picture of ["animation", "availability"] as const) {
    const lead = renderLeadSection({ ...result, lead: { ...result.lead, picture } }, views)!;
    t.is(lead.picture, picture);
    t.is(new Set(lead.content.markup.match(/<h3>dynamodb:strong \(lease \ds/g)).size, 3);
  }
});
