/**
 * A check that asks the protocol what is right cannot see that the protocol is wrong. So no file of this
 * folder uses a function by which a system decides what the check judges, nor one that leads to it.
 */

import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import test from "ava";
import { type Place, sourceOf, wayTo } from "./call-graph.test-helper.ts";

/** What decides, and what says the same here in words of its own. */
const deciding: Readonly<Record<Place, string>> = {
  "sim/parts/quorum.ts majority": "rules/majority.ts",
  "sim/parts/quorum.ts positionReachedBy": "rules/majority.ts",
  "sim/parts/condition.ts satisfies": "rules/condition.ts",
  "sim/parts/capacity-units.ts readUnits": "rules/capacity-units.ts",
  "sim/parts/capacity-units.ts writeUnits": "rules/capacity-units.ts",
  "sim/parts/capacity-units.ts indexWriteUnits": "dynamodb/rules/write-charge.ts",
  "sim/parts/key-range.ts contains": "dynamodb/rules/key-range.ts",
  "sim/systems/cassandra/levels.ts needsOf": "cassandra/rules/enough-copies.ts",
  "sim/systems/cassandra/rows.ts merged": "cassandra/rules/later-write.ts",
  "sim/systems/mongodb/concerns.ts implicitWriteConcern": "mongodb/rules/enough-members.ts",
  "sim/systems/mongodb/writing.ts advance": "mongodb/rules/enough-members.ts",
  "sim/systems/relational/commits.ts confirmedBy": "relational/rules/enough-servers.ts",
  "sim/systems/dynamodb/index-propagation/entries.ts shownBy": "dynamodb/indexes/expected-entry.ts",
  "sim/systems/dynamodb/admission/demand.ts demandOf": "dynamodb/rules/request-price.ts",
  "sim/systems/dynamodb/admission/demand.ts costOf": "dynamodb/rules/request-price.ts",
  "sim/systems/dynamodb/admission/allocation.ts tableRate": "dynamodb/rules/capacity.ts",
  "sim/systems/dynamodb/global-tables/versions.ts isNewer": "dynamodb/rules/last-writer.ts",
};

/** Until when a leader takes itself for one is what `lease-exclusion` holds against the others. */
const judged: readonly Place[] = ["sim/systems/dynamodb/storage-node/delegated-leases.ts leaseFor"];

const isDeciding = (place: Place): boolean => place in deciding;

const files = readdirSync(fileURLToPath(new URL(".", import.meta.url)), { recursive: true })
  .map((name) => `properties/${name}`)
  .filter((name) => name.endsWith(".ts") && !/\.(test|test-helper)\.ts$/.test(name));

test("no check asks the protocol for its verdict [long]", (t) => {
  const found = files.flatMap((file) =>
    [...sourceOf(file).imports.values()]
      .filter((place) => place.startsWith("sim/") && !judged.includes(place))
      .flatMap((place) => {
        const way = wayTo(place, isDeciding);
        return way ? [`${[file, ...way].join(" → ")}; instead: ${deciding[way.at(-1)!]}`] : [];
      }),
  );
  t.deepEqual(found, []);
});

test("what decides is there, and found behind the functions that call it", (t) => {
  for (const place of Object.keys(deciding)) {
    const [file = "", name = ""] = place.split(" ");
    t.true(sourceOf(file).declared.has(name), place);
  }
  const charging = "sim/systems/dynamodb/replication-group/write-units.ts chargeOf";
  t.deepEqual(wayTo(charging, (place) => place.endsWith(" writeUnits"))?.slice(1, 2), [
    "sim/systems/dynamodb/replication-group/write-units.ts unitsOf",
  ]);
  t.truthy(wayTo(judged[0]!, isDeciding));
});
