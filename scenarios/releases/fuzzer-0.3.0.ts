import { customGenerator } from "../engine/fuzz/custom-target.ts";
import { fuzzGenerators } from "../engine/fuzz/databases.ts";
import { fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { drawCapacityRun } from "../systems/dynamodb/fuzz/capacity-run.ts";
import { drawFailoverRun } from "../systems/dynamodb/fuzz/failover-run.ts";
import { drawGroupRun } from "../systems/dynamodb/fuzz/group-run.ts";
import {
  drawGlobalTableRun,
  drawStrongTableRun,
} from "../systems/dynamodb/fuzz/multi-region-runs.ts";
import { drawTableRun } from "../systems/dynamodb/fuzz/table-run.ts";
import { drawAnyTransactionRun } from "../systems/dynamodb/fuzz/transaction-run.ts";
import { combineGenerators } from "../systems/dynamodb/fuzz.ts";
import type { Fuzzer } from "./fuzzer.ts";

const drawDynamodbRun = combineGenerators([
  [drawTableRun, 12],
  [drawGroupRun, 6],
  [drawCapacityRun, 8],
  [drawGlobalTableRun, 2],
  [drawStrongTableRun, 3],
  [drawAnyTransactionRun, 5],
  [drawFailoverRun, 4],
]);

export const fuzzer: Fuzzer = {
  databases: new Map([...fuzzGenerators, ["dynamodb", drawDynamodbRun]]),
  createCustomGenerator: customGenerator,
  createScenario: fuzzScenario,
};
