/** Every built-in system passes the conformance suite. */

import test from "ava";
import {
  type Address,
  answer,
  type ConformanceOptions,
  checkConformance,
  emptyStore,
  type ItemStore,
  place,
  protocol,
  type Request,
  type Response,
  type Role,
  type System,
} from "../../../api/index.ts";
import { getSystemDriver, underTest } from "../../../properties/contracts/system-checks.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { listedSystems } from "../../systems/registry/databases.ts";
import { relational } from "../../systems/relational.ts";
import { singleCopy } from "../../systems/single-copy.ts";
import { lockingStore } from "../runner/locking-store.test-helper.ts";
import { levelsDriver, levelsStore } from "./levels-store.test-helper.ts";

const systems: Readonly<Record<string, readonly [System, ConformanceOptions?]>> = {
  // Every listed database, with its default settings unless an entry below replaces it.
  ...Object.fromEntries(
    await Promise.all(listedSystems.map(async ({ name, load }) => [name, [await load([])]])),
  ),
  "single-copy": [singleCopy()],
  "levels of consistency": [underTest(levelsStore(), { invariants: [] }, levelsDriver)],
  "transactions request by request": [lockingStore(), { seeds: 4 }],
  // With a periodic commit log, a power loss of all machines loses acknowledged writes.
  // Ten short runs show that it is not linearizable only with a larger clock error.
  cassandra: [
    cassandra({ writeConsistency: "QUORUM", commitlogSync: "batch", clockError: ms(10) }),
  ],
  // The runs are short, so elections must be fast.
  mongodb: [mongodb({ electionTimeout: seconds(1), memberHeartbeatInterval: ms(200) })],
  "mongodb, sharded": [
    mongodb({ shards: 1, electionTimeout: seconds(1), memberHeartbeatInterval: ms(200) }),
  ],
  relational: [
    relational({
      synchronousStandbys: 1,
      lockService: "shared",
      leaderLockTtl: seconds(1),
      leaderLockRenewalInterval: ms(200),
      healthCheckInterval: ms(200),
    }),
  ],
  "dynamodb, a fleet": [
    fleet({ tables: [{ name: "t", capacity: { mode: "on-demand" }, partitions: 1 }] }),
    { table: "t", seeds: 4 },
  ],
};

for (const [name, [system, options]] of Object.entries(systems)) {
  test(`${name} conforms [slow]`, (t) => {
    for (const { name: asked, verdict, reason } of checkConformance(system, options)) {
      t.is(verdict, "holds", `${asked}: ${reason}`);
    }
  });
}

test("an isolation level that is weaker than declared does not conform [slow]", (t) => {
  const store = lockingStore();
  const isolation = { "read-uncommitted": "linearizable" } as const;
  const boasting = underTest(store, store.checks, { ...getSystemDriver(store), isolation });
  const { verdict, reason } = checkConformance(boasting, { seeds: 1 }).at(-1)!;
  t.is(verdict, "broken", reason);
  // Its unlocked writes are not logged either, so a crash makes it reuse their versions.
  t.regex(reason, /^(lost-update|duplicate-writes)/);
});

test("a store that acknowledges a write before flushing it does not conform [slow]", (t) => {
  const early = protocol({
    name: "early",
    deploy: ({ zones }) => ({
      machines: [{ name: "store", zone: zones[0]!.name }],
      placements: [place({ address, machine: "store", role: forgetful, setup: {} })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  });
  const verdicts = checkConformance(early).map(({ verdict }) => verdict);
  t.deepEqual(verdicts, ["holds", "holds", "broken", "broken"]);
});

const address = "store" as Address;

const forgetful: Role<ItemStore, Request | Response, never, object> = {
  name: "store",
  start: emptyStore,
  handle(state, event, effects) {
    if (event.kind !== "message") return;
    effects.send(event.from, answer(state, event.message as Request));
  },
};
