/** Judges seeds as a sweep does, in a process of its own, and prints what that took: what `sweep.ts` starts. */

import type { Unit } from "../cli/commands/sweep/plan.ts";
import { judgesHere } from "../cli/commands/sweep/pool.ts";
import type { Taken } from "./sweep.ts";

const [runs, jobs] = process.argv.slice(2).map(Number) as [number, number];
const units = Array.from(
  { length: runs },
  (_, index): Unit => ({ scenario: "leader-crash", seed: index + 1 }),
);
const scenarios = new URL("../scenarios/catalog/", import.meta.url);
const started = process.hrtime.bigint();
let events = 0;
const judges = await judgesHere({ scenarios }, { changes: {}, for: "2s" }, jobs);
await judges.judgeAll(units, {
  wants: () => true,
  take(line) {
    if (line.verdict !== "holds") throw new Error(`seed ${line.seed} is ${line.verdict}`);
    events += line.events;
  },
});
await judges.close();
const wall = Number(process.hrtime.bigint() - started) / 1e9;
const { user, system } = process.cpuUsage();
const taken: Taken = { cpu: (user + system) / 1e6, wall, events };
process.stdout.write(JSON.stringify(taken));
