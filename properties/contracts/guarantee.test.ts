import test from "ava";
import { networkPartition } from "../../sim/faults/cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { getHealingTime } from "./guarantee.ts";

const during = (from: number, until: number) => ({ from: seconds(from), until: seconds(until) });
const partition = (from: number, until: number) =>
  networkPartition({ groups: [["a"], ["b"]], ...during(from, until) });
const healsAt = (hasConnections: boolean, ...faults: object[]) =>
  getHealingTime({ faults, hasConnections, loadEnds: seconds(60) } as never) / 1e6;

test("connections heal only after their backoff, and at the latest when the workload ends", (t) => {
  t.is(healsAt(true), Number.NEGATIVE_INFINITY);
  t.is(healsAt(false, partition(10, 17)), 17);
  t.is(healsAt(true, partition(10, 17)), 24.4);
  t.is(healsAt(true, partition(10, 17), partition(20, 21)), 32.4);
  t.is(healsAt(true, partition(10, 17), partition(30, 31)), 32.4);
  t.is(healsAt(true, partition(10, 50)), 60);
  t.is(healsAt(true, pause({ machine: "m", ...during(10, 17) })), 17);
});
