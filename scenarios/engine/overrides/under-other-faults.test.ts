import test from "ava";
import { crash } from "../../../sim/faults/crash.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/failover/leader-crash.ts";
import { underOtherFaults } from "./under-other-faults.ts";

test("under other faults a scenario keeps what holds under any", (t) => {
  const faults = [crash({ machine: "storage-b", from: seconds(1), until: seconds(2) })];
  const changed = underOtherFaults(leaderCrash, faults);
  t.deepEqual(changed.faults, faults);
  const promised = changed.cases.flatMap(({ expect }) => expect.map(({ property }) => property));
  t.true(promised.some(({ name }) => name === "linearizable"));
  t.false(promised.some(({ kind }) => kind === "sometimes"));
});
