import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { faultWindow, lostByPhase, noted, runPingCluster, sent } from "./ping.test-helper.ts";
import { zoneOutage } from "./zone-outage.ts";

test("every machine in the zone is down during an outage and restarts afterward", (t) => {
  const run = runPingCluster([zoneOutage({ zone: "a", ...faultWindow })]);
  for (const machine of ["storage-a", "storage-a-2"]) {
    const starts = noted(run, machine, "started").map(({ at }) => at);
    t.deepEqual(starts, [0, faultWindow.until], machine);
  }
  for (const machine of ["storage-b", "storage-c"]) {
    t.is(noted(run, machine, "started").length, 1, machine);
  }
});

test("no message enters a zone during its outage, and other zones keep communicating", (t) => {
  const run = runPingCluster([zoneOutage({ zone: "a", ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-c")), [0, 0, 0]);
  t.is(sent(run, "storage-b", "storage-c").length, 499);
});

test("a machine that crashed separately stays down when its zone recovers", (t) => {
  const alone = crash({ machine: "storage-a", from: us(400_500), until: us(700_500) });
  const run = runPingCluster([zoneOutage({ zone: "a", ...faultWindow }), alone]);
  t.is(noted(run, "storage-a", "started").at(-1)?.at, 700_500);
  t.is(noted(run, "storage-a-2", "started").at(-1)?.at, faultWindow.until);
});

test("an outage of an unknown zone is rejected before the run", (t) => {
  t.throws(() => runPingCluster([zoneOutage({ zone: "d", ...faultWindow })]), {
    instanceOf: RangeError,
    message: /zone-outage.*"d"/,
  });
});
