import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import healthyDay from "../../catalog/cost/healthy-day.ts";
import { runScenario } from "../run.ts";
import { planCloseUps } from "./close-ups.ts";
import { prepare } from "./prepare.ts";
import { rerunWithObservers } from "./rerun.ts";

test("the close-up from the first run equals the one that a second run records", (t) => {
  const scenario = { ...healthyDay, duration: seconds(1) };
  const options = { seed: 7, changes: {}, mode: "fast", record: true } as const;
  const { windows, operations, postures } = runScenario(scenario, options).recording.cases[0]!;
  const { assembled } = prepare(scenario, options)[0]!;
  const load = operations.filter(({ phase }) => phase === "load");
  const [closeUp] = planCloseUps(assembled, [], { marks: [], statuses: postures }, load);
  rerunWithObservers(assembled, options.seed, [closeUp!]);
  t.true(windows[0]!.messages.length > 10);
  t.deepEqual(windows, [closeUp!.recorder.window()]);
});
