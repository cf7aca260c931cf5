import { drawCassandraRun } from "../../systems/cassandra/fuzz.ts";
import { drawDynamoRun } from "../../systems/dynamo/fuzz.ts";
import { drawDynamodbRun } from "../../systems/dynamodb/fuzz.ts";
import { drawMongodbRun } from "../../systems/mongodb/fuzz.ts";
import { drawRelationalRun } from "../../systems/relational/fuzz.ts";
import type { FuzzGenerator } from "./fuzz-scenario.ts";

/** The databases that `quorate fuzz` accepts by name. */
export const fuzzGenerators: ReadonlyMap<string, FuzzGenerator> = new Map([
  ["dynamodb", drawDynamodbRun],
  ["dynamo", drawDynamoRun],
  ["cassandra", drawCassandraRun],
  ["mongodb", drawMongodbRun],
  ["relational", drawRelationalRun],
]);
