import test from "ava";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { topics } from "../../../scenarios/engine/topics.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { commands } from "../../commands.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

/** Typical searches, each with a scenario that must be among the results. */
const searches: readonly (readonly [words: string, scenario: string])[] = [
  ["GSI", "index-lag"],
  ["global secondary index", "index-lag"],
  ["throttling", "hot-partition"],
  ["throttled", "hot-partition"],
  ["failover", "leader-crash"],
  ["fail-over", "leader-crash"],
  ["staleness", "eventual-reads"],
  ["AZ", "losing-a-zone"],
  ["availability zone", "losing-a-zone"],
  ["WCU", "index-units"],
  ["RCU", "eventual-reads"],
  ["TTL", "expiring-items"],
  ["consistency", "strong-reads-through-failover"],
  ["bill", "billing"],
  ["replication lag", "replica-lag"],
  ["idempotency", "money-moves-once"],
  ["hot partition", "hot-partition"],
  ["GSI lag", "index-lag"],
  ["hot key", "hot-partition"],
  ["split brain", "network-partition"],
  ["split brain", "one-leader-at-a-time"],
  ["network partition", "network-partition"],
  ["network partition", "cassandra-network-partition"],
  ["CAP", "network-partition"],
  ["pacelc", "network-partition"],
  ["PACELC", "latency-or-consistency"],
  ["write amplification", "index-units"],
  ["write path", "path-of-a-request"],
  ["conflict resolution", "last-write-wins-in-riak"],
  ["multi-tenant", "noisy-neighbours"],
  ["single tenant", "single-tenancy"],
  ["multi-tenant", "single-tenancy"],
  ["analytics", "stream-aggregate"],
  ["composite key", "one-query-for-a-customers-orders"],
  ["rdbms", "relational-secondary-index"],
  ["symmetry", "storage-node-failures"],
  ["aggregation", "stream-aggregate"],
  ["strongly consistent", "strong-reads-through-failover"],
  ["ProvisionedThroughputExceededException", "hot-partition-throttling"],
  ["consensus", "leader-election"],
  ["Paxos", "leader-election"],
  ["raft", "leader-election"],
  ["hinted handoff", "cassandra-long-node-outage"],
  ["GC pause", "one-leader-at-a-time"],
  ["AZ outage", "leader-zone-outage"],
  ["AZ failure", "losing-a-zone"],
  ["minority-cut", "network-partition"],
  ["predictability", "latency-flat-in-size-and-rate"],
  ["predictable", "noisy-neighbours"],
  ["read path", "eventual-reads"],
  ["Keys and indexes", "index-lag"],
  ["Hot partitions and predictability", "latency-flat-in-size-and-rate"],
  ["Dynamo and DynamoDB", "dynamo-key-value-api"],
  ["concurrent updates", "money-moves-once"],
  ["Leader failure, CAP, PACELC", "latency-or-consistency"],
  ["transactions", "transaction-cost"],
  ["change data capture", "stream-aggregate"],
  ["operations", "dns-outage-of-2025"],
];

test("typical search terms find the expected scenarios [slow]", async (t) => {
  const names = async (...words: readonly string[]) => {
    const { out } = await createTestCli(t)
      .with({ scenarios })
      .type("list", "--json", ...words);
    return (JSON.parse(out) as readonly { readonly name: string }[]).map(({ name }) => name);
  };
  const all = await names();
  for (const [words, scenario] of searches) {
    const found = await names(...words.split(" "));
    t.true(found.includes(scenario), `${words} finds ${found.join(", ")}`);
    t.true((await names(words)).includes(scenario), `${words} in quotes`);
    t.true(found.length < all.length / 2, `${words} finds nearly all: ${found.length}`);
  }
});

test("an unknown scenario name gets the first three matches of the search [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  for (const [name, expected] of [
    ["change-data-capture", "stream-aggregate"],
    ["sort-key", "one-query-for-a-customers-orders"],
    ["write-amplification", "index-units"],
    ["eventual-consistency", "eventual-reads"],
    ["predictability", "latency-flat-in-size-and-rate"],
  ] as const) {
    const { code, err } = await type("run", name);
    t.is(code, 254);
    const [, suggested, command] = /did you mean (.+)\? `quorate (.+)`/.exec(err)!;
    const listed = (await type(...command!.split(" "))).out.match(/^[a-z0-9-]+(?= {2})/gm)!;
    t.deepEqual(suggested!.split(/, | or /), listed.slice(0, 3));
    t.true(suggested!.includes(expected), err);
  }
});

test("a similar name does not hide the matches of the search", async (t) => {
  const { err } = await createTestCli(t).with({ scenarios }).type("run", "dynamodb-failover");
  t.regex(err, /did you mean mongodb-failover, .*leader-crash/);
});

test("every built-in scenario has a topic and is listed under it [slow]", async (t) => {
  const { out } = await createTestCli(t).with({ scenarios }).type("list", "--all");
  for (const title of Object.values(topics))
    t.true(out.includes(`\n${title}\n`) || out.startsWith(title));
  const { out: json } = await createTestCli(t).with({ scenarios }).type("list", "--json");
  const listed = JSON.parse(json) as readonly { readonly name: string; readonly topic: unknown }[];
  t.deepEqual(
    listed.filter(({ topic }) => topic === null),
    [],
  );
});

test("each command has the same summary in the main help and in its own help [slow]", async (t) => {
  const { out } = await createTestCli(t).type("--help-all");
  for (const { name, summary, load } of commands) {
    const own = (await load())(undefined as never, () => {});
    t.is(own.name(), name);
    t.is(own.summary(), summary);
    t.regex(out, new RegExp(`  ${name} `));
  }
});

test("the closest match of a search is listed first [slow]", async (t) => {
  for (const [words, name] of [
    ["hot key", "hot-partition"],
    ["CAP", "cp-vs-ap"],
    ["pacelc", "cp-vs-ap"],
    ["write skew", "write-skew"],
    ["each partition has its own consumer", "stream-aggregate"],
    ["analytics from the stream", "stream-aggregate"],
    ["split brain", "network-partition"],
    ["network partition", "network-partition"],
  ] as const) {
    const { out } = await createTestCli(t)
      .with({ scenarios })
      .type("list", ...words.split(" "));
    t.is(out.split(/\s/)[0], name, words);
  }
});

test("a search for PACELC names the command that measures it [slow]", async (t) => {
  const { out } = await createTestCli(t).with({ scenarios }).type("list", "PACELC");
  t.regex(out, /quorate compare --pacelc/);
});

test("an expected failure names another case as the list of cases does [slow]", async (t) => {
  const { out } = await createTestCli(t).with({ scenarios }).type("list", "write-quorum");
  t.regex(out, /times\s+that\s+of\s+"quorum of three"/);
});

test("the list opens with the five core topics and fits one screen", async (t) => {
  const { out } = await createTestCli(t)
    .with({ scenarios, terminal: true })
    .type("list", "--no-color");
  t.deepEqual(out.match(/^[a-z-]+(?= {2})/gm), [...coreScenarios]);
  t.true(out.split("\n").length <= 24);
  t.regex(out, /quorate list --all/);
});
