/**
 * The child process of `sweep.ts`. Runs and checks seeds as a sweep does, and prints the time
 * taken.
 */

import { openLocalWorkers } from "../cli/commands/sweep/sweep-workers.ts";
import type { SweepUnit } from "../cli/formats/sweep-plan.ts";
import type { SweepTiming } from "./sweep.ts";

const [runs, jobs] = process.argv.slice(2).map(Number) as [number, number];
const units = Array.from(
  { length: runs },
  (_, index): SweepUnit => ({ scenario: "leader-crash", seed: index + 1 }),
);
const scenarios = new URL("../scenarios/catalog/", import.meta.url);
const started = process.hrtime.bigint();
let events = 0;
const io = { scenarios, directory: process.cwd(), now: () => new Date() };
const runners = await openLocalWorkers(
  io,
  { sharedOptions: { changes: {}, for: "2s" } },
  { jobs: jobs, isAutomatic: false },
);
await runners.runAll(units, {
  shouldStart: () => true,
  onResult(line) {
    if (line.verdict !== "holds")
      throw new Error(`seed ${line.seed} has the verdict ${line.verdict}`);
    events += line.events;
  },
});
await runners.close();
const wall = Number(process.hrtime.bigint() - started) / 1e9;
const { user, system } = process.cpuUsage();
const timing: SweepTiming = { cpu: (user + system) / 1e6, wall, events };
process.stdout.write(JSON.stringify(timing));
