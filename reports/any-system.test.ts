import test from "ava";
import { acknowledgedWritesSurvive } from "../properties/checks/histories/acknowledged-writes-survive.ts";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import { holds, type Scenario, scenario } from "../scenarios/engine/scenario.ts";
import { dynamo } from "../scenarios/systems/dynamo.ts";
import { singleCopy } from "../scenarios/systems/single-copy.ts";
import { crash } from "../sim/faults/crash.ts";
import type { System } from "../sim/kernel/system.ts";
import { seconds } from "../sim/kernel/time.ts";
import { renderReport } from "./page.ts";

/** A scenario in which a machine crashes and restarts. */
const crashOf = (machine: string, system: System): Scenario =>
  scenario({
    name: "a-crash",
    question: "Is every write there after a machine with it has crashed?",
    source: "",
    claims: [],
    topology: leaderCrash.topology,
    ...(leaderCrash.workload && { workload: leaderCrash.workload }),
    faults: [crash({ machine, from: seconds(2), until: seconds(3) })],
    duration: seconds(5),
    seeds: { first: 1, count: 1 },
    cases: [{ system, expect: [holds(acknowledgedWritesSurvive)] }],
  });

/** The text that a reader sees or hears, including chart labels but not scripts, styles and the JSON results. */
function textOf(one: Scenario): string {
  const options = { seed: 1, mode: "fast", record: true } as const;
  return renderReport(runScenario(one, options).recording)
    .replaceAll(/<(script|style)\b(?![^>]*json" data-name="chart").*?<\/\1>/gs, " ")
    .replaceAll(/<[^>]*>/g, " ");
}

for (const [machine, system] of [
  ["store", singleCopy()],
  ["storage-a-1", dynamo()],
] as const)
  test(`the report for ${system.name} mentions no concepts that the system lacks`, (t) => {
    const text = textOf(crashOf(machine, system));
    t.regex(text, /\bserving\b/);
    t.regex(text, /data loss\s+none (lost|seen)/);
    const foreign =
      /.{0,60}\b(elect|leader|led\b|ballot|lease|replicas?\b|(capacity|read|write) unit).{0,60}/gi;
    // Dynamo has replicas, and its checks mention them.
    const rest = system.name === "dynamo" ? text.replaceAll(/\breplicas?\b/g, "") : text;
    t.deepEqual(rest.match(foreign), null);
  });
