/**
 * For any value of a setting, either the run reaches a verdict or the value is rejected with a
 * one-sentence error.
 */

import test from "ava";
import * as fc from "fast-check";
import { seconds } from "../../../sim/kernel/time.ts";
import choosingALevel from "../../catalog/generated/choosing-a-consistency-level.generated.ts";
import globalTable from "../../catalog/generated/global-table.generated.ts";
import healthyDay from "../../catalog/generated/healthy-day.generated.ts";
import rollback from "../../catalog/generated/mongodb-rollback.generated.ts";
import siblings from "../../catalog/generated/siblings-without-a-failure.generated.ts";
import dnsOutage from "../../catalog/operations/dns-outage-of-2025.ts";
import metadataStorm from "../../catalog/operations/metadata-storm-of-2015.ts";
import { relational } from "../../systems/relational.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { type Scenario, scenario } from "../scenario.ts";
import { simulate } from "./simulate.ts";

const sql: Scenario = scenario({
  ...healthyDay,
  cases: [{ system: relational({ synchronousStandbys: 1, lockService: "shared" }), expect: [] }],
});

/**
 * One scenario per system. The fleet is included because it uses settings that a single partition
 * does not.
 */
const worlds: readonly Scenario[] = [
  healthyDay,
  globalTable,
  siblings,
  choosingALevel,
  rollback,
  sql,
  dnsOutage,
  metadataStorm,
];

/** Far more events than any of these runs needs, but still quick to reach. */
const maxEvents = 400_000;

const ends: Readonly<Record<string, readonly string[]>> = {
  time: ["0s", "1us", "3us", "100000h", "2000000h"],
  count: ["0", "1", "999999999999999"],
  share: ["0", "1"],
  "on or off": ["on", "off"],
};

for (const world of worlds) {
  const { duration: _, ...first } = world.cases[0]!;
  const short = { ...world, duration: seconds(0.2), settle: seconds(0.2), cases: [first] };
  const preparedWith = (changes: Readonly<Record<string, string>>) =>
    prepare(short, { changes, seed: 1 })[0]!.assembled;
  const { system } = preparedWith({});
  const clients = ["timeout", "retryBaseDelay", "throttlingBaseDelay", "maxBackoff"];
  const tried = [
    ...system.settings.map(({ name, unit }) => ({ name, unit })),
    ...clients.map((name) => ({ name: `client.${name}`, unit: "time" })),
    { name: "client.attempts", unit: "count" },
  ].flatMap(({ name, unit }) => (ends[unit] ?? []).map((value) => ({ name, value })));

  test(`${system.name} (${world.name}) terminates with extreme settings [slow]`, async (t) => {
    t.true(tried.length > 10);
    await fc.assert(
      fc.property(fc.constantFrom(...tried), ({ name, value }) => {
        const changes = { [name]: value };
        try {
          preparedWith(changes);
        } catch (error) {
          if (!(error instanceof RangeError)) throw error;
          t.regex(error.message, /expected/);
          return;
        }
        const { cases, events } = simulate(short, { settings: changes, maxEvents });
        const failed = cases[0]!.properties.find((each) => each.name === "assertions");
        t.not(failed?.verdict, "broken", `${name}=${value}: ${failed?.reason}`);
        if (events < maxEvents) return;
        // A cluster that never recovers holds elections until the deadline of its last guarantee.
        t.is(cases[0]!.verdict, "broken", `${name}=${value}: ${events} events`);
        const longer = simulate(short, { settings: changes, maxEvents: 10 * maxEvents });
        t.true(longer.events < 10 * maxEvents, `${name}=${value}: ${longer.events} events`);
      }),
      { numRuns: 20 },
    );
  });
}

test("the wait for Regions without a stable leader does not postpone its own deadline [slow]", (t) => {
  const { duration: _, ...first } = globalTable.cases[0]!;
  // The deadline is later if there are spare nodes.
  const zones = globalTable.topology.zones.map((zone) => ({ ...zone, machines: 1 }));
  const topology = { ...globalTable.topology, zones };
  const short = { ...globalTable, topology, duration: seconds(0.2), cases: [first] };
  const [result] = simulate(short, {
    settings: { failureDetectionTimeout: "1us" },
    maxEvents: 2 * maxEvents,
  }).cases;
  const { verdict, reason } = result!.properties.find(({ name }) => name === "regions-converge")!;
  t.is(verdict, "broken");
  // The run continues after the deadline to confirm the failure.
  const [, wait] = /it still failed ([\d.]+)\ss after it was due/.exec(reason) ?? [];
  t.true(result!.virtualTime - Number(wait) * seconds(1) < seconds(120), reason);
});
