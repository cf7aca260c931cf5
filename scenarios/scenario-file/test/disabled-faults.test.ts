import test from "ava";
import { readSchedule } from "../../../sim/faults/read-schedule.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { assembleFirst, runFirst } from "../../engine/runner/fault-timeline.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const parse = (faults: readonly string[], rest = "duration: 3s") =>
  parseScenario(
    [
      "systems: [dynamodb-partition]",
      "workload: { rate: 10/s }",
      rest,
      `faults: [${faults.map((fault) => `{ ${fault} }`)}]`,
    ].join("\n"),
  );

const listFaults = async (faults: readonly string[], rest?: string) => {
  const { schedule, faults: created } = assembleFirst(await parse(faults, rest));
  return schedule.map((spec, index) => ({ ...spec, position: created[index]!.position }));
};

test("a disabled fault is not shown, and the run equals the one without it", async (t) => {
  const loss = "at: 500ms, packet-loss: 5%, for: 1s";
  const disabled = runFirst(await parse([loss, "at: 1s, crash: leader, disabled: true"]));
  t.is(disabled.fingerprint, runFirst(await parse([loss])).fingerprint);
  t.like(disabled, { faults: { length: 1 }, evidence: { faults: 1 }, verdict: "holds" });
});

test("a later fault keeps its random draws", async (t) => {
  const measure = async (...first: string[]) =>
    runFirst(await parse([...first, "at: 500ms, slow-link: 30ms, between: [leader, followers]"]))
      .measures.writeLatencyP50!.value;
  const harmless = "at: 1s, clock-jump: follower, by: 1us";
  const expected = await measure(harmless);
  t.is(await measure(`${harmless}, disabled: true`), expected);
  t.not(await measure(), expected);
});

test("a disabled fault on a group keeps the positions of all its machines", async (t) => {
  const faults = ["at: 1s, pause: followers, disabled: true", "at: 2s, packet-loss: 5%"];
  t.like(await listFaults(faults), { length: 1, 0: { kind: "packet-loss", position: 2 } });
});

test("a disabled fault keeps the placement and the default duration", async (t) => {
  const scenario = await parse(["at: 9s, crash: storage-c, for: 5s, disabled: true"], "");
  t.like(scenario, { duration: seconds(74), topology: { placement: "random-keys" } });
});

test("a disabled fault moves no random fault", async (t) => {
  const rest = "duration: 30s\nrandomFaults: { intensity: 3 }";
  const [, ...random] = await listFaults(["at: 1s, wipe: storage-a, for: 9s"], rest);
  t.true(random.length > 0);
  t.deepEqual(await listFaults(["at: 1s, wipe: storage-a, for: 9s, disabled: true"], rest), random);
});

test("a disabled restart does not end a crash", async (t) => {
  const faults = ["at: 1s, crash: storage-a", "at: 2s, restart: storage-a, disabled: true"];
  t.like(await listFaults(faults), { length: 1, 0: { kind: "crash", until: seconds(3) } });
});

test("disabled must be true or false, and the target must exist", async (t) => {
  const fault = { kind: "crash", machine: "a", from: 0, until: 1 };
  t.deepEqual(readSchedule([{ ...fault, disabled: false }]), [fault]);
  t.like(readSchedule([{ ...fault, disabled: true }]), [{ disabled: true }]);
  await t.throwsAsync(parse(["at: 1s, crash: leader, disabled: yes"]), {
    message: /"disabled" is "yes"; expected true or false/,
  });
  await t.throwsAsync(parse(["at: 1s, crash: storage-x, disabled: true"]), {
    message: /storage-x/,
  });
});
