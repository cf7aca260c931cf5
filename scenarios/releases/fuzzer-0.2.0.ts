import { oneIn } from "../../properties/generators/draw.ts";
import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import { customGenerator, withDefaultChecks, withFlushTime } from "../engine/fuzz/custom-target.ts";
import {
  createDrawnScenario,
  type FuzzGenerator,
  fitToSettings,
} from "../engine/fuzz/fuzz-scenario.ts";
import type { Scenario } from "../engine/scenario.ts";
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
import { drawCaseRun } from "./case-run-0.2.0.ts";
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
