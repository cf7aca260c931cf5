import test from "ava";
import type { SystemUnderTest } from "../../properties/contracts/system-checks.ts";
import { settingChanges } from "../../properties/generators/setting-changes.ts";
import { getClientSettingDefinitions } from "../../sim/client/sdk.ts";
import { listAliases } from "../../sim/parts/settings/resolve-aliases.ts";
import type { Settings } from "../../sim/parts/settings/setting.ts";
import { settings as cassandraTable } from "../../sim/systems/cassandra/settings.ts";
import { settings as dnsTable } from "../../sim/systems/dns-2025/settings.ts";
import { settings as dynamoTable } from "../../sim/systems/dynamo/settings.ts";
import { settings as dynamodbTable } from "../../sim/systems/dynamodb/config.ts";
import { settings as metadataTable } from "../../sim/systems/metadata-2015/settings.ts";
import { settings as mongodbTable } from "../../sim/systems/mongodb/settings.ts";
import { settings as relationalTable } from "../../sim/systems/relational/settings.ts";
import { planCapacity } from "../capacity/plan/plan.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import leaderElection from "../catalog/generated/leader-election.generated.ts";
import {
  resolveSettingName,
  resolveSettingNames,
  resolveVariation,
} from "../engine/overrides/setting-names.ts";
import { scenario } from "../engine/scenario.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { validatedUnderTest } from "../engine/testing/validate-declarations.ts";
import { runStudy } from "../study/study.ts";
import { cassandra } from "./cassandra.ts";
import { dns2025 } from "./dns-2025.ts";
import { dynamo } from "./dynamo.ts";
import { dynamodb, fleet } from "./dynamodb.ts";
import { metadata2015 } from "./metadata-2015.ts";
import { mongodb } from "./mongodb.ts";
import { databaseNames } from "./registry/databases.ts";
import { relational } from "./relational.ts";

const createFleet = (options: object = {}) => fleet({ tables: [], ...options });

const owners = [
  ["cassandra", cassandra, cassandraTable],
  ["dns-2025", dns2025, dnsTable],
  ["dynamo", dynamo, dynamoTable],
  ["dynamodb", dynamodb, dynamodbTable],
  ["dynamodb", createFleet, dynamodbTable],
  ["metadata-2015", metadata2015, metadataTable],
  ["mongodb", mongodb, mongodbTable],
  ["relational", relational, relationalTable],
] as const;

test("the aliases of every database are tested", (t) => {
  for (const name of databaseNames)
    t.true(
      owners.some(([scope]) => scope === name),
      name,
    );
});

/** Returns a valid value other than the default, as text and as a parsed value. */
function findOtherValue({
  default: usual,
  format,
  parse,
  words = [],
}: Settings[string] & { words?: string[] }) {
  const numbers = typeof usual === "number" ? [usual + 1, usual / 2].map(format) : [];
  for (const text of [...words, ...numbers, "on", "off", "1s", "a:1"]) {
    const parsed = parse(text);
    if ("value" in parsed && parsed.value !== usual) return { text, value: parsed.value };
  }
  throw new Error(`no other value than ${usual}`);
}

for (const [scope, factory, table] of owners) {
  const create = factory as (options?: object) => SystemUnderTest;
  test(`${factory.name}: input translates an old name, and code rejects it [check]`, (t) => {
    const owner = { cases: [{ system: create() }] };
    // The models of the two outages are not part of the library.
    const validatesOptions = databaseNames.some((name) => name === scope);
    for (const { old, standard, values } of listAliases(scope)) {
      t.false(old in table, old);
      const { text, value } = findOtherValue((table as Settings)[standard]!);
      const { settings } = create({ [standard]: value });
      t.like(
        settings.find(({ name }) => name === standard),
        { isDefault: false },
      );
      const changed = create().with(resolveSettingNames({ [old]: text }, owner));
      t.is(JSON.stringify(changed.settings), JSON.stringify(settings), old);
      t.throws(() => resolveSettingNames({ [standard]: text, [old]: text }, owner), {
        message: new RegExp(`setting ${standard} is given twice`),
      });
      const message = new RegExp(`^unknown (option|setting) "${old}"`);
      t.throws(() => create().with({ [old]: text }), { message });
      if (validatesOptions) t.throws(() => create({ [old]: value }), { message });
      for (const each of values) {
        for (const name of [old, standard])
          t.deepEqual(resolveSettingNames({ [name]: each.old }, owner), {
            [standard]: each.standard,
          });
        const invalid = { message: new RegExp(`^invalid .*"${each.old}".*: expected`) };
        t.throws(() => create().with({ [standard]: each.old }), invalid);
        if (validatesOptions) t.throws(() => create({ [standard]: each.old }), invalid);
      }
    }
  });
}

test("input translates an old name of a client setting, and code rejects it", (t) => {
  for (const { old, standard } of listAliases("client")) {
    const system = old === "retryUnknown" ? cassandra() : dynamodb();
    const table = getClientSettingDefinitions(system.driver!.retries);
    const { text, value } = findOtherValue(table[standard]!);
    const owner = { cases: [{ system }] };
    t.deepEqual(resolveSettingNames({ [`client.${old}`]: text }, owner), {
      [`client.${standard}`]: text,
    });
    t.throws(
      () => resolveSettingNames({ [`client.${old}`]: text, [`client.${standard}`]: text }, owner),
      { message: /given twice/ },
    );
    const client = { [old]: value };
    const declare = (policy: object) => () =>
      validatedUnderTest(system, system.checks, {
        ...system.driver!,
        retries: { retried: {}, ...policy },
      });
    for (const call of [
      () => scenario({ ...leaderCrash, client }),
      () => simulate(leaderCrash, { settings: { [`client.${old}`]: text } }),
      declare({ settings: client }),
      declare({ defaults: { [old]: { default: value, source: "mine" } } }),
      declare({ sdks: { figures: { mine: client } } }),
    ])
      t.throws(call, { message: new RegExp(`^unknown (option|setting) "[\\w.]*\\.${old}"`) });
    t.notThrows(declare(system.driver!.retries!));
  }
});

test("the library's options reject an old name", async (t) => {
  const settings = { detection: "2s" };
  const message = /unknown setting "detection"/;
  t.throws(() => simulate(leaderCrash, { settings }), { message });
  t.throws(() => settingChanges(dynamodb(), { names: ["detection"] }), { message });
  t.throws(() => planCapacity({ load: { rate: "9/s" }, settings }), { message });
  await t.throwsAsync(runStudy(leaderCrash, { vary: { detection: ["1s", "2s"] } }), { message });
});

test("the settings have the terms of the papers and the real systems", (t) => {
  const rows = [
    [dynamodb, "askPeersBeforeStanding", "preVote"],
    [dynamo, "tellsWritesApart", "dottedVersionVectors"],
    [dynamodb, "routerPatience", "routerAttemptTimeout"],
    [dynamodb, "routerGivesUp", "routerDeadline"],
    [dynamodb, "indexRetryMost", "gsiMaxBackoff"],
    [dynamodb, "indexBacklogLeast", "gsiMinQueueSize"],
    [dynamodb, "splitAtLeast", "minSplitDuration"],
    [dynamodb, "splitAtMost", "maxSplitDuration"],
    [dynamodb, "movingFront", "sequentialAccessThreshold"],
    [dynamodb, "indexFeeding", "gsiPropagationMode"],
    [cassandra, "copies", "replicationFactor"],
    [dynamo, "copies", "replicationFactor"],
    [relational, "lockLasts", "leaderLockTtl"],
    [mongodb, "orphansStay", "orphanCleanupDelay"],
    [dns2025, "beat", "heartbeatInterval"],
    [metadata2015, "silence", "heartbeatTimeout"],
    [dynamodb, "balancerRest", "routerEjectionTime"],
  ] as const;
  for (const [create, old, standard] of rows) t.is(resolveSettingName(create(), old), standard);
  for (const [, , table] of owners)
    for (const name of Object.keys(table)) t.notRegex(name, /(Patience|Every|Most|Least|Takes)$/);
});

test("an old name becomes the standard name in each database that has it", (t) => {
  const cases = [cassandra(), mongodb(), relational()].map((system) => ({ system }));
  t.deepEqual(resolveSettingNames({ writes: "1", zonesAre: "nothing" }, { cases }), {
    writeConsistency: "1",
    writeConcern: "1",
    zoneMapping: "none",
  });
  t.throws(() => resolveVariation({ writes: ["1", "2"] }, { cases }), {
    message: "cannot vary writes: expected one of writeConsistency, writeConcern",
  });
});

test("a control, a path and a setting of a user's protocol keep their names", (t) => {
  const [setting] = dynamodb().settings;
  const changes = { detection: "2s", "settings.heartbeat": "1s" };
  for (const name of ["mine", "dynamodb"]) {
    const system = { name, settings: [{ ...setting!, name: "detection" }] };
    t.deepEqual(resolveSettingNames(changes, { cases: [{ system }] }), changes);
  }
  t.deepEqual(resolveSettingNames(changes, leaderElection), changes);
  t.deepEqual(resolveSettingNames({ detection: "2s" }, leaderCrash), {
    failureDetectionTimeout: "2s",
  });
});
