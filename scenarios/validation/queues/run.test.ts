import test from "ava";
import { exponential } from "../../../sim/kernel/random/distribution.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { runQueue } from "./run.ts";

test("Little's law: the number of jobs integrated over time equals the sum of their times in the system", (t) => {
  const mean = seconds(1);
  for (const load of [0.3, 0.7, 0.95]) {
    const one = { servers: 1, cores: 1, room: 0, choices: 1, service: exponential({ mean }) };
    const { jobTime, stays } = runQueue({ load, ...one }, { samples: 20_000, seed: 1 });
    t.is(stays.length, 20_000);
    const sum = stays.reduce((all, each) => all + each, 0);
    t.is(Math.round(jobTime * mean), Math.round(sum * mean), "to the microsecond, on every run");
  }
});
