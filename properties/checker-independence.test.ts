/**
 * A check that reuses the protocol's logic cannot detect a bug in that logic. No file in this
 * folder may therefore call, directly or indirectly, a function with which a system decides what
 * the check verifies.
 */

import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import test from "ava";
import { type DeclarationId, findCallPath, parseSource } from "./call-graph.test-helper.ts";

/** The protocol's decision functions, each with the checker's independent equivalent. */
const decisionFunctions: Readonly<Record<DeclarationId, string>> = {
  "sim/parts/replication/quorum.ts majority": "history-analysis/rules/majority.ts",
  "sim/parts/replication/quorum.ts positionReachedBy": "history-analysis/rules/majority.ts",
  "sim/parts/requests/condition.ts satisfies": "history-analysis/rules/condition.ts",
  "sim/parts/items/capacity-units.ts readUnits": "history-analysis/rules/capacity-units.ts",
  "sim/parts/items/capacity-units.ts writeUnits": "history-analysis/rules/capacity-units.ts",
  "sim/parts/items/capacity-units.ts indexWriteUnits": "systems/dynamodb/rules/write-charge.ts",
  "sim/parts/collections/sorted-index.ts getIndex": "history-analysis/rules/page-view.ts",
  "sim/parts/items/page-range.ts resumeRange": "history-analysis/rules/page-view.ts",
  "sim/parts/items/key-range.ts contains": "systems/dynamodb/rules/key-range.ts",
  "sim/systems/cassandra/levels.ts computeRequiredResponses": "systems/cassandra/rules/quorums.ts",
  "sim/systems/cassandra/rows.ts mergeRows": "systems/cassandra/rules/later-write.ts",
  "sim/systems/mongodb/concerns.ts getImplicitWriteConcern":
    "systems/mongodb/rules/enough-members.ts",
  "sim/systems/mongodb/oplog-writer.ts advanceCommitPoint":
    "systems/mongodb/rules/enough-members.ts",
  "sim/systems/relational/commits.ts createConfirmationLookup":
    "systems/relational/rules/enough-servers.ts",
  "sim/systems/dynamodb/index-propagation/entries.ts projectIndexEntry":
    "systems/dynamodb/indexes/expected-entry.ts",
  "sim/systems/dynamodb/admission/demand.ts computeDemand":
    "systems/dynamodb/rules/request-price.ts",
  "sim/systems/dynamodb/admission/demand.ts computeActualUnits":
    "systems/dynamodb/rules/request-price.ts",
  "sim/systems/dynamodb/admission/allocation.ts tableRate": "systems/dynamodb/rules/capacity.ts",
  "sim/systems/dynamodb/global-tables/versions.ts isNewer": "systems/dynamodb/rules/last-writer.ts",
};

/**
 * This function is allowed: `lease-exclusion` must read each leader's own view of its lease to
 * compare it with the others.
 */
const allowedFunctions: readonly DeclarationId[] = [
  "sim/systems/dynamodb/storage-node/delegated-leases.ts getNodeLease",
];

const isDeciding = (place: DeclarationId): boolean => place in decisionFunctions;

const files = readdirSync(fileURLToPath(new URL(".", import.meta.url)), { recursive: true })
  .map((name) => `properties/${name}`)
  .filter((name) => name.endsWith(".ts") && !/\.(test|test-helper)\.ts$/.test(name));

test("no check depends on the protocol's decision functions [check]", (t) => {
  const found = files.flatMap((file) =>
    [...parseSource(file).imports.values()]
      .filter((place) => place.startsWith("sim/") && !allowedFunctions.includes(place))
      .flatMap((place) => {
        const way = findCallPath(place, isDeciding);
        return way
          ? [`${[file, ...way].join(" → ")}; instead: ${decisionFunctions[way.at(-1)!]}`]
          : [];
      }),
  );
  t.deepEqual(found, []);
});

test("the listed decision functions exist and are found through their callers", (t) => {
  for (const place of Object.keys(decisionFunctions)) {
    const [file = "", name = ""] = place.split(" ");
    t.true(parseSource(file).declared.has(name), place);
  }
  const charging = "sim/systems/dynamodb/replication-group/write-units.ts computeWriteCharge";
  t.deepEqual(findCallPath(charging, (place) => place.endsWith(" writeUnits"))?.slice(1, 3), [
    "sim/systems/dynamodb/replication-group/write-units.ts computeRoundedDownUnits",
    "sim/systems/dynamodb/replication-group/write-units.ts computeTableWriteUnits",
  ]);
  t.truthy(findCallPath(allowedFunctions[0]!, isDeciding));
});
