import test from "ava";
import type { AnyCall } from "../../../sim/client/call.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { abd } from "./abd.test-helper.ts";
import type { Script } from "./script.ts";
import { describeDraw } from "./script-text.ts";
import { describeTimeline } from "./timeline.ts";

const put: AnyCall = { kind: "put", key: "key-0", bytes: 10, condition: undefined };

function listRun(scenario: typeof abd, parts: Partial<Script>): string[] {
  const script: Script = {
    zones: scenario.topology.zones,
    tenants: [],
    operations: [{ zone: "a", seat: 1, at: ms(10), call: put, ids: [7] }],
    faults: [],
    length: ms(100),
    settle: ms(100),
    draws: { seed: 1, pinned: [] },
    ...parts,
  };
  const chosen = scenario.cases[0]!;
  const target = { scenario, chosen, property: "linearizable", seed: 1, changes: {} };
  return describeTimeline(target, script, () => true);
}

/** The typical delay within a zone, which a message has unless its draw is pinned. */
const requestDelay = 126;

const crashAt = (from: number) => ({
  faults: [crash({ machine: "node-a", from: from as Duration, until: (from + 3) as Duration })],
});

test("a request is listed with its ID, value and outcome", (t) => {
  t.regex(
    listRun(abd, {}).join("\n"),
    /^0\.010000 s {2}client-a-1 r7 put key-0=7: ok at 0\.01\d+ s$/,
  );
});

test("a fault of a few microseconds says what its machine had just done, or was about to do", (t) => {
  const describeCrash = (from: number) =>
    listRun(abd, crashAt(from)).find((line) => /fault/.test(line))!;
  t.is(describeCrash(ms(5)), "0.005000 s  fault (necessary): node-a down for 3 µs");
  t.is(describeCrash(0), "0.000000 s  fault (necessary): node-a down for 3 µs");
  t.is(describeCrash(50), "0.000050 s  fault (necessary): node-a down for 3 µs");
  const arrival = ms(10) + requestDelay;
  t.regex(describeCrash(arrival + 2), /, 2 µs after node-a received "put"/);
  t.regex(describeCrash(arrival), /, just before node-a would have received "put" from client-a-1/);
  t.regex(describeCrash(arrival + 1), /, just after node-a received "put" .* sent "\w+" to node-/);
});

test("a brief slow disk names the write that it slows", (t) => {
  const describeSlowDisk = (from: number) =>
    listRun(abd, {
      faults: [
        slowDisk({ machine: "node-b", from: from as Duration, until: (from + 1) as Duration }),
      ],
    }).find((line) => /fault/.test(line))!;
  // A later fault reports how long ago the write started.
  const [, gap] = /(\d+) µs after node-b .*started a disk write/.exec(describeSlowDisk(11_600))!;
  t.regex(
    describeSlowDisk(11_600 - Number(gap)),
    /for 1 µs, just as node-b started a disk write, which stays slow/,
  );
});

test("status changes, faults and requests are in order of time", (t) => {
  const lines = listRun(leaderCrash, {
    faults: ["a", "b"].map((zone) =>
      crash({ machine: `storage-${zone}`, from: seconds(1), until: seconds(2) }),
    ),
    operations: [{ zone: "c", seat: 1, at: ms(1_500), call: put, ids: [7, 8] }],
    length: seconds(6),
  });
  t.regex(
    lines.join("\n"),
    /becomes leader.*storage-a down until 2\.0+ s.*r7 put.*r8 \(attempt 2 of r7\)/s,
  );
  const times = lines.map((line) => Number.parseFloat(line));
  t.deepEqual(
    times,
    times.toSorted((one, other) => one - other),
  );
});

test("a pinned random number is described without raw values or internal names", (t) => {
  const describe = (trigger: string, value: number): string =>
    describeDraw({ request: 7, kind: "choice", subject: `a on ${trigger}`, index: 0, value }, []);
  t.is(describe("fetched", 3e9), "r7: a draws the original run's random number after a disk read");
  t.is(describe("timeout-N", 3e9), "r7: a draws the original run's random number on a timer");
  t.is(describe("retry-N", 2), 'r7: a draws the random number 2 on "retry"');
});
