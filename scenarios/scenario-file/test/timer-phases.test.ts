import test from "ava";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { ms, type SimTime } from "../../../sim/kernel/time.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../../engine/runner/prepare/simulation-options.ts";
import { runEachSystem } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const listSeeds = (length: number) => Array.from({ length }, (_, index) => index + 1);

for (const [system, roleName, timer, period] of [
  ["dynamodb", "storage-node", "beat", ms(250)],
  ["dynamo", "load-balancer", "check", ms(500)],
  ["cassandra", "node", "hints", ms(10_000)],
  ["mongodb", "driver", "look", ms(10_000)],
  ["mongodb", "member", "heartbeats", ms(2_000)],
  ["postgres", "proxy", "look", ms(1_000)],
] as const) {
  test(`the seed sets the phase of the ${timer} timer of ${system}, but not its period`, async (t) => {
    const countQuarters = async (topology: string, seeds: number) => {
      const file = await parseScenario(`systems: [${system}]\nworkload: {rate: 1/s}\n${topology}`);
      const quarters = listSeeds(seeds).map((seed) => {
        const options = toSimulationOptions(prepare(file, { seed, changes: {} })[0]!.assembled);
        const { role, address } = options.placements.find((each) => each.role.name === roleName)!;
        const times: number[] = [];
        const onStep: Observer["onStep"] = (step, { now }) => {
          const event = step.actor.address === address ? step.by(role)?.event : undefined;
          if (event?.kind === "timer" && event.timer === timer) times.push(now);
        };
        const observers = [{ watches: [role], onStep }];
        const simulation = createSimulation({ ...options, seed, mode: "fast", observers });
        simulation.runUntil((2 * period) as SimTime);
        t.is(times[1]! - times[0]!, period);
        return Math.ceil((4 * times[0]!) / period);
      });
      return new Set(quarters).size;
    };
    t.is(await countQuarters("", 16), 4);
    t.is(await countQuarters("topology: {timerPhases: fixed}", 3), 1);
  });
}

test("timer phases do not change the workload", async (t) => {
  const listRequests = async (phases: string) => {
    const [run] = await runEachSystem(
      `systems: [dynamodb]\nduration: 1s\ntopology: {timerPhases: ${phases}}`,
    );
    return run!.attempts.map(({ invoked, key }) => [invoked, key]);
  };
  t.deepEqual(await listRequests("random"), await listRequests("fixed"));
});

for (const system of ["dynamodb", "dynamodb-partition"]) {
  test(`the outage of ${system} does not depend on the time of the crash [slow]`, async (t) => {
    const sample = (at: string) =>
      Promise.all(
        listSeeds(40).map(async (seed) => {
          const text = `systems: [${system}]
workload: { rate: 30/s, writes: 100% }
faults: [{ at: ${at}, crash: leader }]
duration: 9s`;
          return (await runEachSystem(text, seed))[0]!.metric("longestOutage");
        }),
      );
    const [early, late] = [await sample("5s"), await sample("5.3s")];
    const share = (values: number[], limit: number) =>
      values.filter((value) => value <= limit).length / values.length;
    const gaps = [...early, ...late].map((each) =>
      Math.abs(share(early, each) - share(late, each)),
    );
    // The Kolmogorov-Smirnov limit for two samples of 40 at the 1% level.
    t.true(Math.max(...gaps) < 0.364, `${early} and ${late}`);
  });
}

for (const system of ["dynamodb", "dynamo", "cassandra", "mongodb", "postgres", "mysql"]) {
  test(`${system} has the same median and worst outage after a crash at 1 s and at 31 s [slow]`, async (t) => {
    t.timeout(600_000);
    const measure = async (at: number) => {
      const text = `systems: [${system}]
workload: { rate: 5/s, writes: 100%, keys: 10 }
faults: [{ at: ${at}s, crash: leader }]
duration: ${at + 44}s`;
      const outages: number[] = [];
      for (const seed of listSeeds(100))
        outages.push((await runEachSystem(text, seed))[0]!.metric("longestOutage"));
      outages.sort((one, other) => one - other);
      return { median: outages[49]!, worst: outages[99]! };
    };
    const [early, late] = [await measure(1), await measure(31)];
    t.log({ early, late });
    for (const statistic of ["median", "worst"] as const)
      t.true(Math.abs(early[statistic] - late[statistic]) <= 0.15 * late[statistic], statistic);
  });
}
