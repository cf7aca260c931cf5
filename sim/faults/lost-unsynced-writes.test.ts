import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { lostUnsyncedWrites } from "./lost-unsynced-writes.ts";
import { faultWindow, noted, type PingRun, runPingCluster } from "./ping.test-helper.ts";

const machine = "storage-a";

/**
 * Returns how many records were reported as flushed before the crash, and how many were found after
 * it.
 */
const kept = (run: PingRun, crashedAt: number): { confirmed: number; found: number } => ({
  confirmed: noted(run, machine, "flushed").filter(({ at }) => at < crashedAt).length,
  found: noted(run, machine, "started")[1]!.records.length,
});

/** How many of the two unflushed records survive is random, so the tests use many seeds. */
const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
const crashed = crash({ machine, from: us(401_500), until: us(501_500) });

test("a crash during the fault keeps exactly the flushed records", (t) => {
  for (const seed of seeds) {
    const run = runPingCluster([lostUnsyncedWrites({ machine, ...faultWindow }), crashed], {
      seed,
    });
    const { confirmed, found } = kept(run, crashed.from);
    t.is(found, confirmed);
  }
});

test("without the fault, or after it, some crashes keep unflushed records [slow]", (t) => {
  const over = lostUnsyncedWrites({ machine, from: us(101_500), until: us(201_500) });
  for (const schedule of [[crashed], [over, crashed]]) {
    const more = seeds.filter((seed) => {
      const { confirmed, found } = kept(runPingCluster(schedule, { seed }), crashed.from);
      return found > confirmed;
    });
    t.not(more.length, 0);
  }
});

test("a lying disk loses the records that it reported as flushed during the fault", (t) => {
  const lying = lostUnsyncedWrites({ machine, confirmedToo: true, ...faultWindow });
  const { confirmed, found } = kept(runPingCluster([lying, crashed]), 401_500);
  t.is(confirmed, 198);
  t.is(found, 148);
});

test("records are durable again once the disk stops lying", (t) => {
  const lying = lostUnsyncedWrites({ machine, confirmedToo: true, ...faultWindow });
  const later = crash({ machine, from: us(701_500), until: us(801_500) });
  const { confirmed, found } = kept(runPingCluster([lying, later]), 701_500);
  t.is(confirmed, 348);
  t.true(found >= confirmed);
});

test("other machines' disks are unaffected", (t) => {
  const lying = lostUnsyncedWrites({ machine: "storage-b", confirmedToo: true, ...faultWindow });
  const { confirmed, found } = kept(runPingCluster([lying, crashed]), 401_500);
  t.true(found >= confirmed);
});
