import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { lostUnsyncedWrites } from "./lost-unsynced-writes.ts";
import { faultWindow, noted, runPingCluster } from "./ping.test-helper.ts";
import { tornWrite } from "./torn-write.ts";

const machine = "storage-a";
const during = crash({ machine, from: us(401_500), until: us(501_500) });
const after = crash({ machine, from: us(701_500), until: us(801_500) });

const torn = (schedule: Parameters<typeof runPingCluster>[0]) =>
  noted(runPingCluster(schedule), machine, "started").map((start) => start.torn);

test("a crash during the fault tears a record, and a later crash does not", (t) => {
  t.deepEqual(torn([tornWrite({ machine, ...faultWindow }), during, after]), [false, true, false]);
});

test("a torn write does not affect flushed records", (t) => {
  const starts = noted(
    runPingCluster([tornWrite({ machine, ...faultWindow }), during]),
    machine,
    "started",
  );
  t.true(starts[1]!.records.length >= 198);
});

test("a torn write requires a crash of the same machine", (t) => {
  t.deepEqual(torn([tornWrite({ machine, ...faultWindow })]), [false]);
  t.deepEqual(torn([tornWrite({ machine: "storage-b", ...faultWindow }), during]), [false, false]);
});

test("a torn write takes precedence over lost writes, which resume when it ends", (t) => {
  const loss = lostUnsyncedWrites({ machine, from: us(301_500), until: us(901_500) });
  const run = runPingCluster([loss, tornWrite({ machine, ...faultWindow }), during, after]);
  const starts = noted(run, machine, "started");
  t.deepEqual(
    starts.map((start) => start.torn),
    [false, true, false],
  );
  const flushed = noted(run, machine, "flushed")
    .filter(({ at }) => at < after.from)
    .at(-1)!.count;
  t.is(starts[2]!.records.at(-1), flushed);
});
