import test from "ava";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import { mongodb } from "../systems/mongodb.ts";
import { findIneffectiveColumnFaults } from "./fault-effects.ts";

test("a fault without effect is found on the column's own machines", (t) => {
  const faults = readSchedule([
    { at: "1s", crash: "storage-a" },
    { at: "2s", pause: "storage-a", for: "1s" },
  ]);
  const contenders = [{ name: "mongodb", system: mongodb() }];
  const [reasons] = findIneffectiveColumnFaults({ ...leaderCrash, faults }, contenders, 1);
  t.deepEqual([...reasons!.keys()], [1]);
  t.regex(reasons!.get(1)!, /^storage-a-1 is already down/);
});
