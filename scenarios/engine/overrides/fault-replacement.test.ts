import test from "ava";
import { crash } from "../../../sim/faults/crash.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { replaceFaults } from "./fault-replacement.ts";

test("replacing the faults keeps the checks that must hold under any faults", (t) => {
  const faults = [crash({ machine: "storage-b", from: seconds(1), until: seconds(2) })];
  const changed = replaceFaults(leaderCrash, faults);
  t.deepEqual(changed.faults, faults);
  const promised = changed.cases.flatMap(({ expect }) => expect.map(({ property }) => property));
  t.true(promised.some(({ name }) => name === "linearizable"));
  t.false(promised.some(({ kind }) => kind === "sometimes"));
});
