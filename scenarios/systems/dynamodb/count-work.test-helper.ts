/**
 * A program that runs one workload on tables of several sizes. It prints, for each size, how often
 * the busiest block of each function ran per event.
 */

import { takeCounts } from "./block-counts.test-helper.ts";

const { runOnPartitions } = await import("./partitioned-run.test-helper.ts");

const [variant = "", ...sizes] = process.argv.slice(2);
const results = sizes.map((size) => {
  let counts = {};
  runOnPartitions(variant, Number(size), (events) => {
    counts = takeCounts(events);
  });
  return counts;
});
process.stdout.write(JSON.stringify(results));
