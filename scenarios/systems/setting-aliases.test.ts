import test from "ava";
import {
  getSettingValues,
  type SystemUnderTest,
} from "../../properties/contracts/system-checks.ts";
import { getClientSettingDefinitions } from "../../sim/client/sdk.ts";
import { ms, seconds } from "../../sim/kernel/time.ts";
import { listAliases } from "../../sim/parts/settings/resolve-aliases.ts";
import type { Settings } from "../../sim/parts/settings/setting.ts";
import { settings as cassandraTable } from "../../sim/systems/cassandra/settings.ts";
import { settings as dnsTable } from "../../sim/systems/dns-2025/settings.ts";
import { settings as dynamoTable } from "../../sim/systems/dynamo/settings.ts";
import { settings as dynamodbTable } from "../../sim/systems/dynamodb/config.ts";
import { settings as metadataTable } from "../../sim/systems/metadata-2015/settings.ts";
import { settings as mongodbTable } from "../../sim/systems/mongodb/settings.ts";
import { settings as relationalTable } from "../../sim/systems/relational/settings.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import leaderElection from "../catalog/generated/leader-election.generated.ts";
import {
  resolveSettingName,
  resolveSettingNames,
  resolveVariation,
} from "../engine/overrides/setting-names.ts";
import { resolveClientSettings } from "../engine/runner/prepare/client-settings.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { scenario } from "../engine/scenario.ts";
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
  test(`${factory.name}: an old name changes the same setting as the standard name [check]`, (t) => {
    for (const { old, standard, values } of listAliases(scope)) {
      t.false(old in table, old);
      const { text, value } = findOtherValue((table as Settings)[standard]!);
      const { settings } = create({ [standard]: value });
      t.like(
        settings.find(({ name }) => name === standard),
        { isDefault: false },
      );
      const same = [
        create({ [old]: value }),
        create().with({ [old]: text }),
        create().with({ [standard]: text }),
      ];
      for (const system of same)
        t.is(JSON.stringify(system.settings), JSON.stringify(settings), old);
      const message = new RegExp(`setting ${standard} is given twice`);
      t.throws(() => create({ [old]: value, [standard]: value }), { message });
      t.throws(() => create().with({ [standard]: text, [old]: text }), { message });
      for (const each of values) {
        for (const system of [create({ [old]: each.old }), create().with({ [old]: each.old })])
          t.like(getSettingValues(system), { [old]: undefined, [standard]: each.standard });
      }
    }
  });
}

test("an old name of a client setting changes the same setting as the standard name", (t) => {
  for (const { old, standard } of listAliases("client")) {
    const system = old === "retryUnknown" ? cassandra() : dynamodb();
    const table = getClientSettingDefinitions(system.driver!.retries);
    const { text, value } = findOtherValue(table[standard]!);
    const expected = { ...resolveClientSettings(system, {}, {}), [standard]: value };
    t.deepEqual(resolveSettingNames({ [`client.${old}`]: text }, { cases: [{ system }] }), {
      [`client.${standard}`]: text,
    });
    t.deepEqual(resolveClientSettings(system, { client: { [old]: value } }, {}), expected);
    const spread = { ...resolveClientSettings(system, {}, {}), [old]: value };
    t.deepEqual(resolveClientSettings(system, { client: spread }, {}), expected);
    t.throws(
      () =>
        resolveSettingNames(
          { [`client.${old}`]: text, [`client.${standard}`]: text },
          { cases: [{ system }] },
        ),
      {
        message: /given twice/,
      },
    );
  }
});

test("a user's driver may give its defaults under the old names", (t) => {
  const given = <Value>(value: Value) => ({ default: value, source: "mine" });
  const defaults = {
    timeout: given(seconds(1)),
    attempts: given(2),
    retryBase: given(ms(7)),
    retryUnknown: given("reads" as const),
  };
  const retries = { retried: {}, defaults, settings: { retryCap: ms(9) } };
  const system = { ...dynamo(), driver: { ...dynamo().driver!, retries } };
  t.like(resolveClientSettings(system, {}, {}), {
    retryBaseDelay: ms(7),
    retryOnUnknownOutcome: "reads",
    maxBackoff: ms(9),
  });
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

test("a later change replaces an earlier one under the other name", (t) => {
  const system = dynamodb({ heartbeat: ms(100) }).with({ leaderHeartbeatInterval: "200ms" });
  t.is(getSettingValues(system).leaderHeartbeatInterval, "200ms");
  const source = scenario({
    ...leaderCrash,
    client: { retryBaseDelay: ms(1), retryCap: ms(2) },
    cases: [{ system, client: { retryBase: ms(3), maxBackoff: ms(4) }, expect: [] }],
  });
  t.like(prepare(source, { seed: 1, changes: {} })[0]!.assembled.clientSettings, {
    retryBaseDelay: ms(3),
    maxBackoff: ms(4),
  });
});
