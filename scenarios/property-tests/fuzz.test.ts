import test from "ava";
import type { Address, Role } from "../../sim/kernel/role.ts";
import { ms } from "../../sim/kernel/time.ts";
import { place } from "../../sim/kernel/topology.ts";
import { emptyStore } from "../../sim/parts/items/item-store.ts";
import { executeMeteredRequest } from "../../sim/parts/items/metered-request.ts";
import type { Request, Response } from "../../sim/parts/requests/operation.ts";
import anyWeather from "../catalog/generated/random-faults.generated.ts";
import { customGenerator } from "../engine/fuzz/custom-target.ts";
import { type FuzzGenerator, fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { protocol } from "../engine/testing/protocol.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { fuzzGenerators } from "../systems/registry/fuzz-generators.ts";
import { singleCopy } from "../systems/single-copy.ts";
import { fuzz } from "./fuzz.ts";

test("a passing search returns its evidence", (t) => {
  const evidence = fuzz(singleCopy(), { seeds: 5 });
  t.like(evidence, { runs: 5, runsWithFaults: 5 });
  t.true(evidence.writesReadBack > 0);
  t.true(evidence.checks.some(({ name, runs }) => name === "linearizable" && runs === 5));
});

test("a failure comes with a scenario that reproduces it [slow]", (t) => {
  const error = t.throws(() => fuzz("dynamodb", { bug: "ack-before-quorum", shrinkBudget: 0 }), {
    instanceOf: CheckFailure,
  });
  t.regex(error.message, /replay: fuzz\("dynamodb", \{"bug":"ack-before-quorum"/);
  t.is(simulate(error.shrunk, { seed: error.seed, settings: error.settings }).verdict, "broken");
});

test("a write that survives a crash before its flush is no false alarm [slow]", (t) => {
  t.is(fuzz(singleCopy(), { seeds: 100 }).runs, 100);
});

test("a protocol that serves reads but no writes after a restart has not recovered [slow]", (t) => {
  const role: Role<{ readonly isReadOnly: boolean }, Request | Response, never, object> = {
    name: "store",
    start: (_self, _setup, { restarted }) => ({ isReadOnly: restarted }),
    handle({ isReadOnly }, event, effects) {
      if (event.kind !== "message" || (isReadOnly && event.message.kind === "put")) return;
      effects.send(event.from, executeMeteredRequest(emptyStore(), event.message as Request));
    },
  };
  const address = "store" as Address;
  const system = protocol({
    name: "read-only-after-restart",
    timing: { failover: ms(100) },
    deploy: () => ({
      machines: [{ name: address, zone: "a" }],
      placements: [place({ address, machine: address, role, setup: {} })],
      entry: { a: address, b: address, c: address },
    }),
  });
  const generated = fuzzScenario("store", customGenerator(system));
  // Only some runs go on writing after the recovery time.
  const seeds = Array.from({ length: 60 }, (_, index) => index + 1);
  const reasons = seeds.flatMap((seed) =>
    simulate(generated, { seed }).cases[0]!.properties.flatMap(({ name, verdict, reason }) =>
      name === "recovers-after-healing" && verdict === "broken" ? reason : [],
    ),
  );
  t.true(reasons.length > 0);
  for (const reason of reasons) t.regex(reason, /no write succeeded once all faults had healed/);
});

test("a search that stops early does not pass", (t) => {
  t.throws(() => fuzz(singleCopy(), { seeds: 1, maxEvents: 50 }), { message: /is unknown/ });
});

test("one run in 100 may have nothing to check, as in the command [slow]", (t) => {
  const draw = customGenerator(singleCopy());
  const unchecked = protocol({ name: "unchecked", deploy: singleCopy().deploy, guarantees: [] });
  // Only odd seeds use datagrams.
  const target: FuzzGenerator = (random, transport) => ({
    ...draw(random, transport!, random, {}),
    ...(transport === "datagrams" && { system: unchecked, expect: [] }),
  });
  const seeds = [1, ...Array.from({ length: 99 }, (_, index) => 2 * index + 2)];
  t.is(fuzz(target, { seeds }).runs, 100);
  t.throws(() => fuzz(target, { seeds: [1, 2] }), {
    message: /system-checked is unknown on seed 1/,
  });
});

test("unknown system names and options are rejected", (t) => {
  t.throws(() => fuzz("casandra"), { message: /did you mean cassandra\?/ });
  t.throws(() => fuzz("dynamo", { time: "1min" } as object), { message: /unknown option "time"/ });
  t.throws(() => fuzz("dynamo", { seeds: 0 }), { message: /at least one seed/ });
});

test("the generated run depends on the seed and not on the injected bug", (t) => {
  for (const [name, generator] of fuzzGenerators) {
    const draw = (seed: number, changes = {}) =>
      JSON.stringify(fuzzScenario(name, generator).generate!(seed, changes));
    t.is(draw(3, { bug: "any" }), draw(3));
    t.not(draw(4), draw(3));
  }
});

test("adding random faults does not hide a bug that only the history shows [slow]", (t) => {
  const changes = { bug: "no-duplicate-filter" };
  const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
  // Connections would discard the duplicates.
  const topology = { ...anyWeather.topology, transport: "datagrams" } as const;
  const broken = seeds.filter(
    (seed) =>
      simulate({ ...anyWeather, topology }, { seed, settings: changes, randomFaults: 3 })
        .verdict === "broken",
  );
  t.is(broken.length, 3);
});
