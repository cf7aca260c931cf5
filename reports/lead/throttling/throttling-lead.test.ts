import test from "ava";
import type { RunRecording } from "../../../properties/results/run-result.ts";
import { recordTableRun } from "../../../properties/systems/dynamodb/demand/table-run.test-helper.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { sampleNothing } from "../../test/sample/recording.ts";
import { createCaseView } from "../../viewer/case-view.ts";
import { selectRows, withQueuedDemand } from "./demand-rows.ts";
import { buildThrottlingCharts, renderThrottlingLead } from "./throttling-lead.ts";

function render({ result, cases: recordings }: RunRecording): string | undefined {
  const cases = recordings.map((recording, index) => createCaseView(recording, index + 1));
  const input = { result, cases, leadCases: cases };
  const picture = renderThrottlingLead(input)?.markup;
  // The picture wraps the notes, so they are read from the data.
  const notes = picture && buildThrottlingCharts(input)[0]!.rows.map(({ note }) => note);
  return picture && `${notes}${picture}`.replaceAll("\u00a0", " ");
}

test("the rows follow the limit of the incident [slow]", (t) => {
  const capacity = { mode: "provisioned", read: 5, write: 10 } as const;
  const recording = recordTableRun({ capacity }, {}, { burstSeconds: 0 }).cases[0]!;
  const throttled = recording.demand!.resources.find(({ throttling }) => throttling.length > 0)!;
  const resources = [..."abcd"].map((name) => ({ ...throttled, name }));
  const cases = [{ ...recording, demand: { ...recording.demand!, resources } }];
  const listNames = (scope = {}) => selectRows(cases, scope).map(({ name }) => name);
  t.deepEqual(listNames(), ["a", "b", "c"]);
  t.deepEqual(listNames({ resource: { kind: "table", name: "d" } }), ["a", "b", "d"]);
});

test("names the table's limit, and counts the throttled writes of the history [slow]", (t) => {
  const run = recordTableRun(
    { capacity: { mode: "provisioned", read: 5, write: 10 } },
    {},
    { burstSeconds: 0 },
  );
  const throttled = run.cases[0]!.operations.filter(
    ({ kind, error }) => kind === "put" && error === "throttled",
  );
  const picture = render(run)!;
  t.true(picture.includes(`${throttled.length} writes throttled at the table's limit`));
  t.regex(picture, /\(provisioned\).*>limit 10 WCU</s);
  t.true(picture.includes("No partition hit its own limit"));
});

test("shows the hot partition with its key as text, and summarizes the others [slow]", (t) => {
  const keys = hotSpot({ share: 0.8, of: ["<hot>"], others: uniformKeys({ keys: 500 }) });
  const picture = render(recordTableRun({ partitions: 4 }, { keys }, { partitionWriteLimit: 15 }))!;
  t.regex(picture, /Hot partition.*Key “&lt;hot&gt;”.* 15 WCU.*Busiest of 3 other partitions/s);
});

test("shows the headroom of a table that is not throttled [slow]", (t) => {
  const picture = render(recordTableRun({}))!;
  t.regex(picture, /Not throttled.*↑ limit 4,000 WCU/s);
  t.false(picture.includes(">throttled<"));
});

test("there is no picture for a system without capacity units", (t) => {
  t.is(render(sampleNothing()), undefined);
});

test("the demand on a throttled GSI includes the updates that wait in its backlog [slow]", (t) => {
  const capacity = { mode: "provisioned", read: 5, write: 5 } as const;
  const [recording] = recordTableRun(
    { indexes: [{ name: "by-status", key: "status", capacity, projection: "keys-only" }] },
    {
      keys: uniformKeys({ keys: 1_000_000_000 }),
      attributes: [{ name: "status", values: uniformKeys({ keys: 100 }) }],
    },
  ).cases;
  const { requested } = withQueuedDemand(recording!, recording!.demand!.resources[1]!).total;
  // Each new item adds one entry of 1 WCU, and the intervals are one second long.
  const puts = recording!.operations.filter(({ kind }) => kind === "put").length;
  const units = requested.reduce((total, each) => total + each, 0);
  t.true(Math.abs(units - puts) <= 2, `${units} WCU for ${puts} puts`);
});
