/** A program that prints the work of each function per table, for early tables and for late ones. */

import { takeCounts } from "../../scenarios/systems/dynamodb/block-counts.test-helper.ts";

const { churn } = (await import("./table-churn.test-helper.ts")).openChurnRegion();
const counts = [];
for (const tables of [10, 20, 160, 20]) {
  await churn(tables);
  counts.push(takeCounts(tables));
}
process.stdout.write(JSON.stringify([counts[1], counts[3]]));
