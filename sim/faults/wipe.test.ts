import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { faultWindow, lostByPhase, noted, runPingCluster, sent } from "./ping.test-helper.ts";
import { wipe } from "./wipe.ts";

test("a wiped machine restarts with an empty disk when the fault ends", (t) => {
  const run = runPingCluster([wipe({ machine: "storage-a", ...faultWindow })]);
  const starts = noted(run, "storage-a", "started");
  t.deepEqual(
    starts.map(({ at, records }) => [at, records]),
    [
      [0, []],
      [faultWindow.until, []],
    ],
  );
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a")), [0, 150, 0]);
});

test("data written after a wipe survives the next crash", (t) => {
  const later = crash({ machine: "storage-a", from: us(801_500), until: us(901_500) });
  const run = runPingCluster([wipe({ machine: "storage-a", ...faultWindow }), later]);
  const { records } = noted(run, "storage-a", "started")[2]!;
  t.is(records[0], 1);
  t.true(records.length >= 95, `${records.length} records`);
});

test("a wipe does not affect other machines' disks", (t) => {
  const run = runPingCluster([wipe({ machine: "storage-a", ...faultWindow })]);
  t.is(noted(run, "storage-a-2", "started").length, 1);
  t.is(noted(run, "storage-a-2", "flushed").at(-1)?.count, 497);
});
