import test from "ava";
import { type LocalTime, seconds } from "../../../../sim/kernel/time.ts";
import { setAllocation } from "../../../../sim/systems/dynamodb/admission/node-admission.ts";
import { sendToNode, stageOf } from "../admission/admission.test-helper.ts";
import { adaptiveCapacityBoostsEnd } from "./adaptive-capacity-boosts-end.ts";

/** Writes 400 units per second to a table with 200 WCU, whose one partition has this allocation. */
function findViolation(allocation: number): string {
  const stage = stageOf(
    adaptiveCapacityBoostsEnd,
    { name: "t", capacity: { mode: "provisioned", read: 200, write: 200 }, partitions: 1 },
    {
      admission: "adaptive",
      burstSeconds: 0,
      adaptiveCapacityInterval: seconds(1),
      adaptiveCapacityDecay: 0.95,
    },
  );
  let admitted = 0;
  for (let second = 1; second <= 12; second += 1) {
    const at = seconds(second) as number as LocalTime;
    // A new leader starts with a full bucket, which admits one write of any size.
    stage.admission.partitions.clear();
    setAllocation(stage.admission, { partition: "p", table: "t" }, "write", allocation, at);
    if (sendToNode(stage, { kind: "write" }, at, 400)) admitted += 1;
  }
  return stage.wrong ?? `holds after ${admitted} writes`;
}

test("large writes that exceed a table's capacity without a boost do not fail the check", (t) => {
  t.is(findViolation(200), "holds after 12 writes");
});

test("the same writes fail the check if the partition keeps a boost", (t) => {
  t.regex(findViolation(400), /exceeded 200 units per second for \d+ consecutive intervals/);
});
