import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { everyKind } from "./every-kind.test-helper.ts";
import { oneWayPartition } from "./one-way-cut.ts";
import { packetLoss } from "./packet-loss.ts";
import { validateFaultTargets } from "./unknown-targets.ts";
import { zoneOutage } from "./zone-outage.ts";

const known = {
  machines: ["storage-a", "storage-a-2", "storage-b", "storage-c"],
  zones: ["a", "b", "c"],
};
const spell = { from: us(10), until: us(20) };

test("a schedule with valid targets is accepted", (t) => {
  t.notThrows(() => validateFaultTargets(everyKind, known));
});

test("an unknown machine is rejected with the closest match", (t) => {
  const schedule = [...everyKind, crash({ machine: "storage_b", ...spell })];
  t.throws(() => validateFaultTargets(schedule, known), {
    instanceOf: RangeError,
    message:
      'Fault 24 (crash) refers to the unknown machine "storage_b"; the nearest is "storage-b".',
  });
});

test("a zone is not accepted as a machine, nor a machine as a zone", (t) => {
  t.throws(() => validateFaultTargets([crash({ machine: "a", ...spell })], known), {
    message: /refers to the zone "a"; expected a machine/,
  });
  t.throws(() => validateFaultTargets([zoneOutage({ zone: "storage-a", ...spell })], known), {
    message: /unknown zone "storage-a"; expected a, b or c/,
  });
});

test("places in nested lists are looked up among both machines and zones", (t) => {
  t.throws(
    () =>
      validateFaultTargets(
        [oneWayPartition({ senders: ["storage-a"], receivers: ["b", "d"], ...spell })],
        known,
      ),
    {
      message: / refers to the unknown machine or zone "d"; expected a, b, c, storage-a/,
    },
  );
  t.throws(
    () => validateFaultTargets([packetLoss({ between: [["a"], ["storage-z"]], ...spell })], known),
    { message: / refers to the unknown machine or zone "storage-z"/ },
  );
});
