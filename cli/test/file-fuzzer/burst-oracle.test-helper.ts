/** Gives the file's items, keys, GSIs and client a load whose cost is known, on a small table. */

import * as fc from "fast-check";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { createDraw, type Draw } from "./draw.test-helper.ts";
import type { FileData } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** The table's capacity, or the maximum of its auto scaling, in requests per second. */
const capacity = 2;

/** Each starts below the capacity, and exceeds it by at most 60 of the 300 s that a table saves. */
const spikes = ["1/s:1s,40/s:3s", "1/s:1s,40/s:2s,1/s:2s", "1/s:1s,40/s:3s,1/s", "1..45/s:4s"];

/** The mean of each is `mean`, although a run of 5 s may not get that far. */
const listEndlessRates = (mean: number) => [
  `${mean}/s`,
  `1/s:2s,${mean}/s`,
  `1..${2 * mean - 1}/s`,
  `1/s:1s,${2 * mean - 1}/s:1s,repeat`,
  `1/s:4s,${5 * mean - 4}/s:1s,repeat`,
];

/** Developer Guide: a WCU writes 1 KB, and an RCU reads 4 KB, or twice that with eventual reads. */
function countUnits({ requests, itemBytes = "1KB", reads }: FileData): number {
  const kilobytes = Number.parseFloat(itemBytes) / (itemBytes.endsWith("KB") ? 1 : 1_024);
  if (requests === "put") return Math.ceil(kilobytes);
  return Math.ceil(kilobytes / 4) / (reads === "strong" ? 1 : 2);
}

function drawLoad(draw: Draw, { table = {}, workload: own, client }: FileData) {
  const isSpike = draw.chance(0.4);
  const { keys, itemBytes, items, reads, retries } = own;
  const rate = draw.pick(isSpike ? spikes : listEndlessRates(capacity * draw.pick([1.5, 2, 5])));
  // A read of a missing item costs less, so all items exist.
  const requests = draw.chance(0.6) ? { requests: "put", items } : { requests: "get", reads };
  const workload = { rate, keys, itemBytes, retries, ...requests };
  const max = capacity * countUnits(workload);
  const units = draw.pick([max, `${Math.ceil(max / 2)}..${max}`]);
  const file = {
    systems: ["dynamodb"],
    table: {
      partitionKey: table.partitionKey,
      sortKey: table.sortKey,
      // An LSI would spend the table's capacity.
      indexes: table.indexes?.flatMap(({ name, partitionKey, projection }: FileData) =>
        partitionKey ? { name, partitionKey, projection, wcu: 1_000 } : [],
      ),
      ...(workload.requests === "put" ? { wcu: units, rcu: 100 } : { wcu: 100, rcu: units }),
      start: isSpike ? undefined : draw.pick([undefined, undefined, "in-service", "new"]),
    },
    ...{ workload, client, duration: "5s" },
    expect: { metrics: { requestsThrottled: { max: 0 } } },
  };
  return { isSpike, file };
}

/** Burst capacity absorbs a short spike, and never lets a lasting overload pass. */
export async function* checkBurst({
  file: own,
  seed,
  rerun,
}: Pick<FileRun, "file" | "seed" | "rerun">): AsyncGenerator<string, void, void> {
  const loads = fc.noBias(fc.gen()).map((generate) => drawLoad(createDraw(generate), own));
  // The file's own seed would tie the load to the file's theme.
  const { isSpike, file } = (await fc.sample(loads, { seed: ~seed, numRuns: 1 }))[0]!;
  for (const start of isSpike ? [undefined, "new"] : [file.table.start]) {
    const changed = { ...file, table: { ...file.table, start } };
    const { code, out, err } = await rerun("run", changed, "--json", "--no-shrink");
    const text = JSON.stringify(changed);
    if (code > 2) return yield `exit code ${code}: ${text} ${err}`;
    const { throttling = [] } = (JSON.parse(out) as RunResult).cases[0]!.facts!;
    const isThrottled = throttling.some(({ limit }) => limit === "provisioned");
    if (!isSpike) {
      if (code === 0) yield `a lasting overload passed: ${text}`;
    } else if (start === "new") {
      if (!isThrottled) yield `a new table absorbed a spike: ${text}`;
    } else if (isThrottled) yield `a spike was throttled: ${text}`;
    else if (code !== 0 && throttling.length === 0) yield `a served spike did not pass: ${text}`;
  }
}
