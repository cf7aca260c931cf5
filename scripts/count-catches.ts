/**
 * Counts for every injected bug on how many seeds the check that must catch it breaks, and prints the
 * table that the tests beside DynamoDB's bugs hold the code to: `npm run hunts [SEEDS] [BUG ...]` for
 * those of one replication group, `npm run hunts PART [SEEDS] [BUG ...]` for those of another part of
 * DynamoDB ("fleet"), or for another system.
 */

import { listSystemsWithBugs, loadSystemBugs } from "../cli/commands/bugs/bug-catalogs.ts";
import { buildReproduction } from "../scenarios/engine/bug-search/injected-bug.ts";
import { runReproduction } from "../scenarios/engine/bug-search/run-reproduction.ts";

const words = process.argv.slice(2);
const isNumber = (word = "1"): boolean => /^\d+$/.test(word);
const part = isNumber(words[0]) ? "group" : words.shift()!;
const seeds = Number(words.shift() ?? (part === "group" ? 200 : 20));
const system = listSystemsWithBugs().includes(part) ? part : "dynamodb";

/** The last column has a character a seed: 1 where the check broke, 0 where it did not. */
console.log("bug\tcaught by\tseeds caught\tseed by seed");
for (const { system: owner, bug } of await loadSystemBugs(system)) {
  if ((bug.part ?? owner) !== part) continue;
  if (words.length > 0 && !words.includes(bug.name)) continue;
  const caughtBy = bug.caughtBy.name;
  const scenario = buildReproduction(bug, true);
  let catches = "";
  for (let seed = 1; seed <= seeds; seed += 1) {
    catches += runReproduction(scenario, caughtBy, seed).caught ? "1" : "0";
  }
  const count = catches.replaceAll("0", "").length;
  console.log(`${bug.name}\t${caughtBy}\t${count} of ${seeds}\t${catches}`);
}
