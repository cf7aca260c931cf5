import { createHash } from "node:crypto";
import test from "ava";
import { toReleasedKeys } from "../../sim/parts/settings/resolve-aliases.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import { fuzzer as fuzzer020 } from "./fuzzer-0.2.0.ts";
import { fuzzer as fuzzer030 } from "./fuzzer-0.3.0.ts";

// The build of 0.3.0 computed these digests. The values are drawn last, so that any added, removed or
// reordered draw changes them.
for (const [version, fuzzer, digests] of [
  [
    "0.2.0",
    fuzzer020,
    {
      dynamodb: "2484a0f1",
      dynamo: "7a62a39b",
      cassandra: "31777a56",
      mongodb: "9fa0d66c",
      relational: "c20114e2",
    },
  ],
  [
    "0.3.0",
    fuzzer030,
    {
      dynamodb: "043da2cc",
      dynamo: "d8e0fef8",
      cassandra: "e23ddec8",
      mongodb: "f359aadb",
      relational: "07efe82d",
    },
  ],
] as const) {
  for (const [database, digest] of Object.entries(digests)) {
    test(`the seeds of ${database} keep the draws of version ${version}`, (t) => {
      const { generate } = fuzzer.createScenario(database, fuzzer.databases.get(database)!);
      const hash = createHash("sha256");
      for (let seed = 1; seed <= 100; seed += 1) {
        const { topology, client, duration, priorities } = generate!(seed, {});
        const released = client && toReleasedKeys("client", client);
        hash.update(
          JSON.stringify([topology.zones, topology.acrossZones, released, duration, priorities]),
        );
      }
      t.is(hash.digest("hex").slice(0, 8), digest);
    });
  }
}

test("a user's scenario gets the network and the keys that version 0.2.0 drew", (t) => {
  const { generate } = fuzzer020.createScenario(
    "mine",
    fuzzer020.createCustomGenerator(leaderCrash),
  );
  const medians = [500, 3000, 1000, 3000, 500, 3000, 3000, 1000, 3000, 1000];
  const keys = [3, 24, 3, 4, 3, 4, 4, 24, 3, 24];
  for (const [index, median] of medians.entries()) {
    t.like(generate!(index + 1, {}), {
      topology: { acrossZones: { median } },
      workload: { keys: { keys: keys[index] } },
    });
  }
});

test("a user's scenario gets the large runs of version 0.3.0, without an event budget", (t) => {
  const { generate } = fuzzer030.createScenario(
    "mine",
    fuzzer030.createCustomGenerator(leaderCrash),
  );
  for (const [index, duration] of [
    48000000, 51000000, 52000000, 28000000, 32000000, 75000000,
  ].entries())
    t.like(generate!(index + 1, {}), {
      duration,
      eventBudget: undefined,
      hasEarlyFinalReads: undefined,
    });
});
