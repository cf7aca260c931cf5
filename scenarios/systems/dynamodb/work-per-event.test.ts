/** The work of DynamoDB's roles, invariants and recorders per event does not grow with the table. */

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import test from "ava";
import { cacheArguments } from "../../../scripts/node-arguments.ts";

const program = fileURLToPath(new URL("count-work.test-helper.ts", import.meta.url));
const ourCode = /\/(properties|sim\/systems)\//;

/**
 * A larger table has a different mix of events, such as more starts of replicas and elections. A loop
 * over 1,000 partitions exceeds this if it runs for one event in 400.
 */
const allowForMix = (count: number): number => 2 * count + 2.5;

const variants = ["throttling", "zone outage", "GSI and stream", "capacity change and drain"];

for (const variant of variants) {
  test(`no function does more work per event on 1,000 partitions than on 10: ${variant} [slow]`, async (t) => {
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [...cacheArguments, program, variant, "10", "1000"],
      { maxBuffer: 1e8 },
    );
    const [small, large] = JSON.parse(stdout) as Record<string, number>[];
    const counts = Object.entries(large!).filter(([name]) => ourCode.test(name));
    t.true(counts.length > 200, "the counts cover the simulation");
    t.deepEqual(
      counts.filter(([name, count]) => count > allowForMix(small![name] ?? 0)),
      [],
    );
  });
}
