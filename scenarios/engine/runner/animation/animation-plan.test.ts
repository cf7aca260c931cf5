import test from "ava";
import { listWorkloadOperations } from "../../../../properties/metrics/workload-operations.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import hotPartition from "../../../catalog/generated/hot-partition.generated.ts";
import indexLag from "../../../catalog/generated/index-lag.generated.ts";
import { runScenario } from "../../run.ts";
import { prepare } from "../prepare/prepare.ts";
import { planAnimation } from "./animation-plan.ts";

test("an animation waits for a write to propagate only if writes do [slow]", (t) => {
  const options = { seed: 7, mode: "fast", record: true } as const;
  const scenario = { ...indexLag, cases: indexLag.cases.slice(0, 1) };
  const { recording, traces } = runScenario(scenario, options);
  const { film, operations, postures } = recording.cases[0]!;
  t.true(film!.steps.some(({ name }) => name === "write reaches the GSI"));

  const { assembled } = prepare(scenario, { ...options, changes: {} })[0]!;
  const write = film!.steps.find(({ name }) => name === "write")!;
  const load = listWorkloadOperations(operations).filter(({ invoked }) => invoked === write.from);
  const run = { trace: traces[0]!, statuses: postures, load, system: assembled.system };
  const getWait = (propagatesWrites: boolean): number =>
    planAnimation({ ...run, propagatesWrites }, [], assembled)!.until - write.from;
  t.is(getWait(true), seconds(1));
  t.true(getWait(false) < ms(100));
});

test("the animation of a rejected request shows that request's item [slow]", (t) => {
  const scenario = { ...hotPartition, cases: hotPartition.cases.slice(1, 2) };
  const options = { seed: 3, mode: "fast", record: true } as const;
  const { film, operations } = runScenario(scenario, options).recording.cases[0]!;
  const [rejected] = film!.steps.find(({ isKey }) => isKey)!.requests;
  t.is(film!.about, "refusal");
  t.is(film!.item, operations.find(({ request }) => request === rejected)!.item!.key);
});
