/** A figure counts what the question counts. */

import test, { type ExecutionContext } from "ava";
import { createCatalogCli } from "./stored-run.test-helper.ts";

async function print(t: ExecutionContext, line: string, file = "") {
  const { type } = createCatalogCli(t, { "f.yaml": file });
  const { code, out, err } = await type(...`${line} --no-report --jobs 1`.split(" "));
  t.is(code, 0, out + err);
  return out.replaceAll(/\s+/g, " ");
}

test("a study's worst cell has the stale reads of any seed [slow]", async (t) => {
  const file = `systems: ["dynamo:R1W1"]
workload: { rate: 20/s, keys: 60, items: 0 }
faults: [{ at: 1s, pause: storage-b, for: 4s }]
duration: 7s`;
  t.regex(await print(t, "run f.yaml --seeds 1..10", file), /\(1\.4 % stale\)/);
});

const createZones = (systems: string, roundTrip: string) => `systems: [${systems}]
topology: { zones: [a, b, c], roundTrip: ${roundTrip} }
workload: { workers: 1, thinkTime: 100ms, writes: 100% }
duration: 5s
metrics: [writeLatencyP50]`;

test("zones that differ widely in latency each get their median [slow]", async (t) => {
  const run = (systems: string, roundTrip = "200ms") =>
    print(t, "run f.yaml --seed 1", createZones(systems, roundTrip));
  const both = await run("mongodb:w:1, mongodb:majority");
  const listMedians = (text: string, row: string) =>
    new RegExp(`${row}write p50((?: \\S+ [mµ]s){3})`)
      .exec(text)![1]!
      .match(/\S+ \S+/g)!
      .map((each) => (each.endsWith("µs") ? 0 : Math.round(Number.parseFloat(each) / 200)))
      .sort((one, other) => one - other);
  t.regex(both, /latency from zone a from zone b from zone c/);
  t.deepEqual(listMedians(both, "mongodb:w:1: "), [0, 1, 1]);
  t.deepEqual(listMedians(both, "mongodb:majority: "), [1, 2, 2]);
  t.deepEqual(listMedians(await run("mongodb:majority"), "from zone c "), [1, 2, 2]);
  t.notRegex(await run("mongodb:w:1", "2ms"), /from zone/);
});

test("a scorecard gives a share of few requests as a count [slow]", async (t) => {
  const file = `systems: [{ system: postgres, settings: { standbyReads: on, applyDelay: 200ms } }, dynamodb:eventual]
workload: { rate: 20/s, writes: 100%, readBack: { after: 0ms } }
duration: 3s
metrics: [staleReads]`;
  t.regex(await print(t, "run f.yaml --seed 1", file), /postgres 34 of 58 .*eventual 8 of 58/);
  t.regex(await print(t, "compare f.yaml --seed 1", file), /postgres .* 34 of 58 /);
  t.notRegex(await print(t, "run f.yaml --seeds 1..2", file), /\d of \d\d/);
  const partitioned = await print(t, "run cp-vs-ap --seed 7 --set partition=5s");
  t.regex(partitioned, /Cassandra ONE (none|\d+ of \d+) 5 of 5 /);
});

test("gsi-lag mentions a full queue only if one throttled the table [slow]", async (t) => {
  t.regex(await print(t, "run gsi-lag --seed 1"), /A full queue throttles/);
  const text = await print(t, "run gsi-lag --seed 1 --set indexWcu=100");
  t.regex(text, /Updates queue for up to/);
  t.notRegex(text, /full queue|queue is full/);
});
