import test from "ava";
import { buildScenario } from "../../api/index.ts";
import { listRolePeriods } from "../../reports/animation/animation-labels.ts";
import { recordRun } from "../../scenarios/engine/testing/simulate.ts";

function describeFirstFrame(at: string) {
  const faults = [{ at, pause: "leader", for: "1113ms" }];
  const scenario = buildScenario({ systems: "dynamodb", faults, duration: "3s" } as never);
  const film = recordRun(scenario, { seed: 1539900039 }, "").cases[0]!.film!;
  const [step] = film.steps;
  const replicas = film.roles
    .filter(({ part }) => part === "keeper")
    .map((role) => listRolePeriods(role, film, step!)[0]!)
    .map(({ title, note }) => `${title} ${note}`.trim());
  return { text: step!.text, replicas: replicas.sort() };
}

test("the first frame has every replica, even if the fault precedes their start [slow]", (t) => {
  for (const at of ["0ms", "1ms"]) {
    const { text, replicas } = describeFirstFrame(at);
    t.regex(text, /^The leader \S+ is paused\.$/);
    t.deepEqual(replicas, ["follower", "follower", "leader paused"]);
  }
});
