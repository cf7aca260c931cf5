/** The five topics accept the same flags and commands as any other scenario file. */

import test from "ava";
import { createCatalogCli } from "./stored-run.test-helper.ts";

const noCapacity = /^quorate: hot-partition-throttling uses table features .*capacity/;

for (const [name, variation, cases, rejection] of [
  ["leader-election", "leaderLease=2s,3s", 3],
  ["quorum-writes", "leaderLease=1s,2s", 5],
  ["cp-vs-ap", "workload.rate=2/s,3/s", 3],
  ["gsi-lag", "workload.keys=10,20", 3],
  ["hot-partition-throttling", "workload.shards=1,50", 2, noCapacity],
] as const) {
  test.serial(`${name} works with --system, compare and --vary`, async (t) => {
    const { type } = createCatalogCli(t);
    const run = (line: string) => type(...`${line} --seed 1 --no-report --jobs 1`.split(" "));
    for (const line of [
      `run ${name} --system mongodb`,
      `compare ${name} --systems cassandra:ONE`,
    ]) {
      const { code, out, err } = await run(line);
      t.is(code, rejection ? 254 : 0, line + err);
      t.regex(rejection ? err : out, rejection ?? /^verdict: holds/m);
    }
    const { code, out, err } = await run(`run ${name} --vary ${variation} --json`);
    t.is(code, 0, err);
    t.is(JSON.parse(out).points.length, 2 * cases);
  });
}

test.serial("a study of the hot key's shards concludes about throttling", async (t) => {
  const line =
    "run hot-partition-throttling --vary workload.shards=1,4 --seed 1 --no-report --jobs 1";
  const { out } = await createCatalogCli(t).type(...line.split(" "));
  t.regex(out, /^outcome: .*Attempts throttled was \d+(\.\d)? % .* and 0 % at 4/m);
});
