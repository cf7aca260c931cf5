/** The availability and partition pictures, on histories whose figures are worked out here. */

import test from "ava";
import { readSample } from "../../properties/checks/samples/read-sample.test-helper.ts";
import type { NetworkSide } from "../../properties/results/client-impact.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { emptyCase } from "../test/sample/case.ts";
import { sampleNothing } from "../test/sample/recording.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { chooseSlowLatency, listClientRequests } from "../viewer/request-outcomes.ts";
import { renderLagLead } from "./lag-lead.ts";
import type { LeadRenderer } from "./lead-picture.ts";
import { listTurningPoints } from "./requests/events.ts";
import {
  buildOutcomeRows,
  renderAvailabilityLead,
  renderPartitionLead,
} from "./requests/request-charts.ts";

// Times are in ms. Client 1 is cut off from 1 s to 3 s.
const { operations } = readSample(`# a network partition
client-1 put k=1 100..102 ok at 1
client-2 get k -> 1 200..201 ok at 1
client-1 put k=2 1100..1600 info
client-2 put k=3 1700..1702 ok at 2
client-1 get k -> 1 eventual 1800..1801 ok at 1
client-2 get k -> 3 eventual 1900..1901 ok at 2
client-1 put k=4 2500..3100 ok at 3
client-2 put k=5 2999..3001 ok at 4
`).history;

const during = { from: 1_000_000, until: 3_000_000 };

const createSide = (zones: string[], client: string, isMajority: boolean): NetworkSide => ({
  zones,
  nodes: zones.map((zone) => `storage-${zone}`),
  otherNodes: [],
  clients: [client],
  partitions: [{ ...during, position: isMajority ? "majority" : "minority" }],
});

const lead = (role: string, from: number, until: number, ballot: number) =>
  ({
    role,
    from,
    until,
    ballot,
    as: "leader",
    look: "serving",
    epoch: "ballot",
    label: "",
  }) as const;

const recording: CaseRecording = {
  result: {
    ...emptyCase,
    facts: {
      outage: { from: 1_100_000, until: 1_702_000 },
      writes: { acknowledged: 4, checked: 4, losses: [{ kind: "missing", count: 1 }] },
    },
    faults: [
      {
        name: "cut",
        about: "a | b, c",
        summary: "zone a was partitioned from zones b and c",
        label: "network partition",
        family: "cut",
        ...during,
      },
    ],
  },
  operations,
  postures: [lead("storage-a", 0, 1_500_000, 1), lead("storage-b", 1_650_000, 4_000_000, 2)],
  windows: [],
  loadEnds: 4_000_000,
  impact: {
    staleReads: [5],
    lostWrites: [1_702_000],
    undoneDeletes: [],
    sides: [createSide(["a"], "client-1", false), createSide(["b", "c"], "client-2", true)],
  },
};

function render(renderer: LeadRenderer, ...recordings: CaseRecording[]): string | undefined {
  const cases = recordings.map((each, index) => createCaseView(each, index + 1));
  const result = { ...sampleNothing().result, cases: recordings.map((each) => each.result) };
  return renderer({ result, cases, leadCases: cases })?.markup;
}

const listLabels = (source: CaseRecording, side?: NetworkSide): readonly string[] =>
  buildOutcomeRows(createCaseView(source, 1), 50, side)
    .flatMap(({ label, note, brackets }) => [label, note!, ...brackets!.map((each) => each.label)])
    .map((text) => text.replaceAll("\u00a0", " "));

test("a request counts once, when it was first sent, with the outcome of its last attempt", (t) => {
  const [first, , timedOut, write] = operations as readonly Operation[];
  const retry = { ...write!, attempt: 1, retryOf: timedOut!.request };
  const throttled = { ...first!, outcome: "fail", error: "throttled" } as const;
  const requests = listClientRequests({ ...recording, operations: [throttled, timedOut!, retry] });
  t.is(requests.length, 2);
  t.like(requests[1], { invoked: 1_100_000, latency: 602_000, last: { outcome: "ok" } });
});

test("requests that waited for an outage are slow even if they are the majority", (t) => {
  const [request] = listClientRequests(recording);
  const withLatencies = (...latencies: number[]) =>
    latencies.map((latency) => ({ ...request!, latency }));
  t.is(chooseSlowLatency([withLatencies(2_000, 9_000_000, 9_000_000)]), 200_000);
  t.is(chooseSlowLatency([withLatencies(150_000, 160_000)]), 500_000);
});

test("the availability picture labels the fault and its effects", (t) => {
  t.deepEqual(listLabels(recording), [
    "Writes",
    "80 % of 5 served",
    // From the write at 1,100 ms to the acknowledgment at 1,702 ms.
    "no writes for 602 ms",
    "Reads",
    "100 % of 3 served, 1 stale in the run",
  ]);
  const picture = render(renderAvailabilityLead, recording)!;
  for (const label of ["zone a was partitioned from zones b and c", "new leader"])
    t.true(picture.includes(`>${label}<`), label);
});

test("each outage has a bracket on its own side, and an unidentified loss has no time", (t) => {
  const common = { ...during, cause: {}, count: 2, examples: [] };
  const incidents = [
    {
      ...common,
      id: "outage-1",
      kind: "outage",
      scope: { side: "minority" },
      outage: { ...during, isUnfinished: true },
    },
    { ...common, id: "outage-2", kind: "outage", scope: {}, outage: { from: 1e6, until: 1.7e6 } },
    { ...common, id: "loss-1", kind: "loss", scope: { loss: "missing" }, isUnidentified: true },
  ] as const;
  const source = {
    ...recording,
    result: { ...recording.result, facts: { ...recording.result.facts!, incidents } },
  };
  const [minority, majority] = recording.impact!.sides.map((side) =>
    listLabels(source, side).slice(0, -2),
  );
  t.deepEqual(minority, [
    "Minority side (zone a; had the leader): writes",
    "66.7 % of 3 served",
    "no writes for at least 2 s",
  ]);
  t.deepEqual(majority, [
    "Majority side (zones b, c): writes",
    "100 % of 2 served",
    "no writes for 700 ms",
  ]);
  t.regex(render(renderPartitionLead, source)!, />at unknown times</);
});

test("a picture without its data is not drawn", (t) => {
  const { impact: _, ...withoutSides } = recording;
  t.is(render(renderPartitionLead, withoutSides), undefined);
  for (const renderer of [renderAvailabilityLead, renderPartitionLead, renderLagLead])
    t.is(render(renderer, { ...recording, operations: [] }), undefined);
});

test("the first leader of a group and a renewed lease are not turning points", (t) => {
  const postures = [
    lead("p1@a", 0, 5, 1),
    lead("p1@a", 6, 9, 1),
    lead("p2@b", 7, 20, 2),
    lead("p1@c", 10, 20, 2),
  ];
  t.deepEqual(listTurningPoints({ ...recording, postures }), [{ at: 10, text: "new leader" }]);
});

test("names from a run stay text", (t) => {
  const faults = [
    {
      name: "crash",
      about: "<b>$&",
      summary: "<b>$& crashed",
      label: "crash",
      family: "kill",
      ...during,
    },
  ];
  const picture = render(renderAvailabilityLead, {
    ...recording,
    result: { ...recording.result, faults },
  });
  t.true(picture!.includes("&lt;b&gt;$&amp; crashed"));
});
