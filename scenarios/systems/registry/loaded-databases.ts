/**
 * The code of every database, for `buildScenario()` and `fuzz()`, which are synchronous and cannot
 * load it on demand. The type checker reports a listed database that is missing here.
 */

import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { FuzzGenerator } from "../../engine/fuzz/fuzz-scenario.ts";
import { withLastingFault } from "../../engine/fuzz/lasting-fault.ts";
import { drawCassandraRun } from "../cassandra/fuzz.ts";
import { cassandra } from "../cassandra.ts";
import { drawDynamoRun } from "../dynamo/fuzz.ts";
import { dynamo } from "../dynamo.ts";
import { drawDynamodbRun } from "../dynamodb/fuzz.ts";
import { dynamodb } from "../dynamodb.ts";
import { drawMongodbRun } from "../mongodb/fuzz.ts";
import { mongodb } from "../mongodb.ts";
import { drawRelationalRun } from "../relational/fuzz.ts";
import { relational } from "../relational.ts";
import { type DatabaseName, databaseNames } from "./databases.ts";

export const systemFactories: Readonly<
  Record<DatabaseName, (options?: object) => SystemUnderTest>
> = { dynamodb, dynamo, cassandra, mongodb, relational };

export const shortRunGenerators: Readonly<Record<DatabaseName, FuzzGenerator>> = {
  dynamodb: drawDynamodbRun,
  dynamo: drawDynamoRun,
  cassandra: drawCassandraRun,
  mongodb: drawMongodbRun,
  relational: drawRelationalRun,
};

/** The databases that `quorate fuzz` accepts by name. */
export const fuzzGenerators: ReadonlyMap<string, FuzzGenerator> = new Map(
  databaseNames.map((name) => [name, withLastingFault(shortRunGenerators[name])]),
);
