import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

/** Returns the times in seconds at which reads failed in the first primary's zone. */
async function listFailedReads(fault: string): Promise<readonly number[]> {
  const scenario = await parseScenario(`
    systems: [postgres]
    settings: { synchronous_mode: "off", standbyReads: "on" }
    topology: { leader: a, zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
    workload: { rate: 2/s, writes: 20%, keys: 10, reads: eventual }
    faults: [{ at: 2s, ${fault} }]
    duration: 90s`);
  let times: readonly number[] = [];
  runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: false,
    onMeasured({ history }) {
      times = history.operations
        .filter(
          ({ kind, phase, outcome }) => kind === "get" && phase === "load" && outcome !== "ok",
        )
        .map(({ invoked }) => invoked / 1e6);
    },
  });
  return times;
}

test("a demoted primary rejects reads while it waits for unreachable standbys", async (t) => {
  const untilTimeout = await listFailedReads("partition: [a, [b, c]], for: 85s");
  t.true(untilTimeout[0]! > 12 && untilTimeout[0]! < 25);
  t.true(untilTimeout.at(-1)! > 59 && untilTimeout.at(-1)! < 73);
  t.true((await listFailedReads("partition: [a, [b, c]], for: 35s")).at(-1)! < 59);
  t.deepEqual(await listFailedReads("partition: [primary, lock-servers], for: 85s"), []);
});

test("the standby that cannot be promoted follows the new primary in its next loop", async (t) => {
  const measureOutage = async (fault: string, isStrict: boolean): Promise<number> => {
    const scenario = await parseScenario(`
      systems: [postgres]
      settings: { synchronous_mode: "on", synchronous_mode_strict: ${isStrict} }
      workload: { rate: 4/s, writes: 100%, keys: 10 }
      faults: [{ at: 2s, ${fault} }]
      duration: 50s`);
    return simulate(scenario, { seed: 1 }).cases[0]!.measures.longestOutage!.value / 1_000;
  };
  // In strict mode, commits wait for that standby. The new primary first waits 2 s for the old one.
  const crash = "crash: primary, for: 48s";
  const wait = (await measureOutage(crash, true)) - (await measureOutage(crash, false));
  t.true(wait > 7 && wait < 10, `${wait}`);
  t.true((await measureOutage("step-down: primary", true)) < 5);
});
