import { type FuzzGenerator, fuzzScenario } from "../../scenarios/engine/fuzz/fuzz-scenario.ts";
import { withLastingFault } from "../../scenarios/engine/fuzz/lasting-fault.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { type DatabaseName, databaseNames } from "../../scenarios/systems/registry/databases.ts";
import { findNearestName } from "../../sim/parts/text/nearest.ts";
import { UsageError } from "../process/usage-error.ts";
import { loadUserScenario } from "./user-scenario/load.ts";
import { isFile } from "./user-scenario/path.ts";

/**
 * Loaded on demand, so that fuzzing one database does not import the others. They are not in the list
 * of databases, because the playground would then bundle them.
 */
const generatorLoaders: Readonly<Record<DatabaseName, () => Promise<FuzzGenerator>>> = {
  dynamodb: async () => (await import("../../scenarios/systems/dynamodb/fuzz.ts")).drawDynamodbRun,
  dynamo: async () => (await import("../../scenarios/systems/dynamo/fuzz.ts")).drawDynamoRun,
  cassandra: async () =>
    (await import("../../scenarios/systems/cassandra/fuzz.ts")).drawCassandraRun,
  mongodb: async () => (await import("../../scenarios/systems/mongodb/fuzz.ts")).drawMongodbRun,
  relational: async () =>
    (await import("../../scenarios/systems/relational/fuzz.ts")).drawRelationalRun,
};

/** A sweep looks up its scenario for every run, and creating one draws a whole run. */
const databaseScenarios = new Map<string, Scenario>();

/**
 * The generated scenario for a database or a protocol file.
 *
 * @throws UsageError for an unknown name, or a file that exports nothing to fuzz
 */
export async function findFuzzScenario(
  directory: string | undefined,
  target: string,
): Promise<Scenario> {
  const cached = databaseScenarios.get(target);
  if (cached !== undefined) return cached;
  if (isFile(target) && directory !== undefined) {
    return loadUserScenario(directory, target, true);
  }
  const database = databaseNames.find((name) => name === target);
  if (database !== undefined) {
    const scenario = fuzzScenario(database, withLastingFault(await generatorLoaders[database]()));
    databaseScenarios.set(database, scenario);
    return scenario;
  }
  const near = findNearestName(target, databaseNames);
  const hint =
    near === undefined
      ? `expected ${databaseNames.join(", ")}, a scenario or a protocol file`
      : `did you mean ${near}?`;
  throw new UsageError(`unknown system "${target}": ${hint}`);
}
