import test from "ava";
import { everyKind } from "../../../../sim/faults/every-kind.test-helper.ts";
import { faultKindNames } from "../../../../sim/faults/kinds.ts";
import { readSchedule } from "../../../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import leaderCrash from "../../../catalog/generated/leader-crash.generated.ts";
import { dynamodb } from "../../../systems/dynamodb.ts";
import { mongodb } from "../../../systems/mongodb.ts";
import { runScenario } from "../../run.ts";
import type { Case } from "../../scenario.ts";
import { prepare } from "../prepare/prepare.ts";
import { describeFaultBands } from "./fault-bands.ts";

function summarize(schedule: readonly FaultSpec[]): readonly (string | undefined)[] {
  const { assembled } = prepare(leaderCrash, { seed: 1, changes: {} })[0]!;
  return describeFaultBands({ ...assembled, schedule }).map(({ summary }) => summary);
}

function summarizeRun(system: Case["system"], timeline: unknown[], record = false) {
  const scenario = {
    ...leaderCrash,
    duration: ms(500),
    faults: readSchedule(timeline),
    cases: [{ system, expect: [] }],
  };
  const { recording } = runScenario(scenario, { seed: 1, mode: "fast", record });
  return recording.result.cases[0]!.faults.map(({ summary }) => summary);
}

test("every kind of fault has a summary without times", (t) => {
  t.deepEqual(
    everyKind.map(({ kind }) => kind),
    faultKindNames,
  );
  t.deepEqual(summarize(everyKind), [
    "storage-a crashed",
    "storage-b was shut down cleanly and restarted",
    "storage-a was paused",
    "storage-c crashed and lost its disk",
    "zone a was down",
    "zone a was partitioned from zones b and c",
    "messages from storage-a to zones b and c were lost",
    "zone a was partitioned from zone b, but zone c could reach both sides",
    "20 % of packets were lost",
    "20 % of messages between zone a and zones b and c were duplicated",
    "12.5 % of messages were delayed and reordered",
    "messages between zone a and zones b and c were held back",
    "messages between zone a and zones b and c were delayed by 20 ms",
    "messages to low-priority machines were delayed by up to 50 ms",
    "the disk of storage-a was 2.5 times slower",
    "the disk of storage-a falsely reported writes as flushed",
    "the disk of storage-a was set to tear its last write in a crash",
    "the clock of storage-a was 20 ms behind",
    "the clock of storage-a ran 0.5 % slow",
    "the clock of storage-a jumped forward by 1.5 ms",
    "storage-a was asked to step down",
    "storage-a was killed",
    "50 % of messages between zone a and zones b and c reset their connection",
  ]);
});

test("a network partition names its smaller side first, and abbreviates a long list", (t) => {
  const partitions = [
    [["a", "b"], ["c"]],
    [["a"], ["b"], ["c", "m1"]],
    [
      ["m1", "m2"],
      ["m3", "m4", "m5", "m6"],
    ],
    [["leader-zone"], ["other-zones"]],
  ];
  t.deepEqual(summarize(readSchedule(partitions.map((partition) => ({ at: "1s", partition })))), [
    "zone c was partitioned from zones a and b",
    "zone a, zone b and (m1 and zone c) were partitioned from one another",
    "m1 and m2 were partitioned from m3 with 3 other machines",
    "the leader's zone was partitioned from the other zones",
  ]);
});

test("machines that are partitioned from every zone are isolated", (t) => {
  const targets = ["leader", ["storage-a", "storage-b"], "a"];
  t.deepEqual(summarize(readSchedule(targets.map((isolate) => ({ at: "1s", isolate })))), [
    "the leader was isolated",
    "storage-a and storage-b were isolated from all other machines",
    "zone a was partitioned from the other zones",
  ]);
  t.deepEqual(summarizeRun(dynamodb({ firstLeader: "b" }), [{ at: "300ms", isolate: "leader" }]), [
    "the leader (storage-b) was isolated",
  ]);
});

test("a summary gives the role that a machine had when the fault began", (t) => {
  const timeline = [
    { at: "200ms", pause: "storage-a", for: "10ms" },
    { at: "300ms", crash: "storage-b" },
  ];
  const expected = ["a follower (storage-a) was paused", "the leader (storage-b) crashed"];
  for (const record of [false, true])
    t.deepEqual(summarizeRun(dynamodb({ firstLeader: "b" }), timeline, record), expected);
});

test("a restart is not described as a crash", (t) => {
  const [summary] = summarizeRun(mongodb(), [{ at: "400ms", restart: "primary" }]);
  t.regex(summary!, /^the primary \(storage-\S+\) was shut down cleanly and restarted$/);
});

test("a restart lasts until a slow shutdown is complete", (t) => {
  const scenario = {
    ...leaderCrash,
    duration: ms(3_000),
    faults: readSchedule([{ at: "500ms", restart: "storage-b-1", for: "100ms" }]),
    cases: [{ system: mongodb({ shutdownTimeout: ms(2_000) }), expect: [] }],
  };
  const options = { seed: 1, mode: "fast", record: false } as const;
  const [band] = runScenario(scenario, options).recording.result.cases[0]!.faults;
  t.true(band!.until >= ms(2_500) && band!.until < ms(3_000), `${band!.until}`);
  t.regex(band!.summary!, /restarted once its shutdown was complete/);
});
