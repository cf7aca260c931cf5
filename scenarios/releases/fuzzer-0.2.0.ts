import { getSystemTiming } from "../../properties/contracts/system-checks.ts";
import { drawInteger, oneIn, pick } from "../../properties/generators/draw.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { customGenerator, withFlushTime } from "../engine/fuzz/custom-target.ts";
import { withDefaultChecks } from "../engine/fuzz/default-checks.ts";
import { drawNetwork } from "../engine/fuzz/draw-network.ts";
import {
  createDrawnScenario,
  type FuzzGenerator,
  type FuzzRun,
  fitToSettings,
} from "../engine/fuzz/fuzz-scenario.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import {
  combineFeatures,
  drawConsumedStream,
  drawGlobalIndex,
  drawLocalIndex,
  drawRebalancing,
  drawSplits,
  drawTimeToLive,
  drawTransactions,
} from "../systems/dynamodb/fuzz/features.ts";
import { drawGroupRun } from "../systems/dynamodb/fuzz/group-run.ts";
import {
  drawGlobalTableRun,
  drawStrongTableRun,
} from "../systems/dynamodb/fuzz/multi-region-runs.ts";
import { drawRunWithFeatures, type FeatureContext } from "../systems/dynamodb/fuzz/table-run.ts";
import { drawTransactionRun } from "../systems/dynamodb/fuzz/transaction-run.ts";
import { combineGenerators } from "../systems/dynamodb/fuzz.ts";
import { drawContentionRun } from "../systems/relational/contention.ts";
import { drawFailoverSetup } from "../systems/relational/fuzz.ts";
import { relational } from "../systems/relational.ts";
import { drawCapacityRun } from "./capacity-run-0.2.0.ts";
import type { Fuzzer } from "./fuzzer.ts";
import { fuzzer as nextFuzzer } from "./fuzzer-0.3.0.ts";

const drawDynamodbRun = combineGenerators([
  [(random) => drawRunWithFeatures(random, drawFeatures), 10],
  [drawGroupRun, 5],
  [drawCapacityRun, 4],
  [drawGlobalTableRun, 2],
  [drawStrongTableRun, 2],
  [(random) => drawTransactionRun(random, false), 2],
]);

function drawFeatures(random: RandomStream, { table, duration, items }: FeatureContext) {
  const rare = [
    drawGlobalIndex(random, duration),
    drawLocalIndex(random),
    drawConsumedStream(random),
    drawTimeToLive(random),
    drawRebalancing(random),
  ].filter(() => oneIn(random, 3));
  const common = [drawTransactions(random), drawSplits(random, items)].filter(() =>
    oneIn(random, 2),
  );
  const features = combineFeatures(table, [...rare, ...common]);
  for (const _ of features.options.consumers ?? []) random.below(3); // The consumer's zone.
  return { splitsDuringAbsence: false, ...features };
}

const drawRelationalRun: FuzzGenerator = (random) => {
  if (oneIn(random, 8)) return drawContentionRun(random);
  const { run, options } = drawFailoverSetup(random);
  return { ...run, system: relational(options) };
};

export const fuzzer: Fuzzer = {
  databases: new Map([
    ...nextFuzzer.databases,
    ["dynamodb", drawDynamodbRun],
    ["relational", drawRelationalRun],
  ]),
  createCustomGenerator: (target) =>
    customGenerator(target, (template, chosen) => (random) => ({
      ...drawCaseRun(random, template, chosen),
      system: withFlushTime(chosen.system),
      expect: withDefaultChecks(chosen),
    })),
  createScenario(target, generator) {
    // A seed drew again if its run rejected a setting. That draw depended on the whole first run,
    // so it cannot be repeated.
    const generate: NonNullable<Scenario["generate"]> = (seed, changes) => {
      const random = createStreams(seed)("fuzz");
      const drawn = createDrawnScenario(target, generator(random, "datagrams"), random, "never");
      return fitToSettings(drawn, seed, changes);
    };
    return { ...generate(1, {}), generate };
  },
};

/**
 * Draws the network and the keys of a user's case as version 0.2.0 did. A shrunk scenario has its own
 * requests and faults, so their draws are made and discarded.
 */
function drawCaseRun(
  random: RandomStream,
  template: Pick<Scenario, "workload" | "tenants" | "client" | "swarm"> & {
    readonly topology: Pick<Scenario["topology"], "zones">;
  },
  { system, client, workload = template.workload, tenants = template.tenants ?? [] }: Case,
): Omit<FuzzRun, "system"> {
  const duration = (getSystemTiming(system).failover * drawInteger(random, 2, 8)) as Duration;
  random.below(3); // The number of requests.
  const compression = pick(random, [1, 10, 50, 200]);
  const mayRestart = template.swarm?.kinds?.includes("restart") !== false && oneIn(random, 3);
  for (let burst = 0; mayRestart && compression > 1 && burst < 20; burst += 1) {
    if (oneIn(random, 3)) continue;
    // The time and the machine of a restart.
    random.below(Math.ceil(Math.floor(duration / 20) / compression));
    pick(random, system.deploy({ zones: template.topology.zones, clients: 1 }).machines);
  }
  return {
    topology: { ...template.topology, ...drawNetwork(random) },
    ...(workload && { workload: drawKeys(random, workload) }),
    tenants: tenants.map(({ from: _from, until: _until, rates: _rates, ...tenant }) => ({
      ...tenant,
      workload: drawKeys(random, tenant.workload),
    })),
    client: { ...template.client, ...client },
    duration,
  };
}

/** The keys determine which items exist at the start. */
function drawKeys(random: RandomStream, workload: Workload): Workload {
  if (isRecorded(workload)) return workload;
  for (const weight of Object.values(workload.mix)) if (weight > 0) random.below(3);
  if (workload.transactions !== undefined || workload.batch !== undefined) return workload;
  const keys = oneIn(random, 4) ? 24 : drawInteger(random, 2, 4);
  return { ...workload, keys: uniformKeys({ keys }) };
}
