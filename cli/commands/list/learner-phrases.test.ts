import test from "ava";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { searchScenarios } from "../../catalog/scenario-search.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

/** Each line has a phrase and the scenarios that fit it (model-labelled). The search is tuned on these. */
const tuningPhrases = `leader goes down: leader-crash leader-election leader-zone-outage
high contention: transaction-contention
locking: long-running-transactions mysql-lock-wait-timeout inserts-that-deadlock
new leader caught up: election-keeps-committed-writes
reading old data: eventual-reads replica-lag
one key gets all the traffic: hot-partition hot-partition-throttling skew-uses-the-whole-table
data center goes offline: losing-a-zone leader-zone-outage
two people edit the same item: conditional-writes global-table dynamo-shopping-cart two-writes-at-one-instant one-leader-orders-all-writes last-write-wins-in-riak
why is my index out of date: gsi-lag index-lag
too many requests: hot-partition-throttling hot-partition admission-keeps-latency on-demand-doubling
how much will I pay: billing my-table
can I lose data: random-faults leader-crash commits-lost-at-a-standby election-keeps-committed-writes mongodb-rollback all-at-once mongodb-write-concerns
deleted data reappears: cassandra-long-node-outage dynamo-resurrected-key
clocks are wrong: clock-drift-against-a-lease lightweight-transactions strong-reads-through-failover
sudden traffic spike: on-demand-doubling burst-capacity
why three copies: quorum-writes write-quorum
charged twice after a retry: money-moves-once
see my own update: session-guarantees own-writes-on-a-secondary global-table-sessions
two leaders at once: one-leader-at-a-time network-partition
network splits in half: network-partition cp-vs-ap cassandra-network-partition
lambda keeps failing on a bad message: poison-record
disk dies: wiped-replica healing-time-by-size
upgrade without downtime: rolling-deployment updating-a-fleet
all or nothing: transactions-with-dying-coordinators
table keeps growing: split-for-size latency-flat-in-size-and-rate
replicating across continents: global-table global-table-strong
what if the main node stops responding: leader-crash leader-election gray-failure-of-a-leader leader-zone-outage storage-node-failures
follower is slow: replica-lag mongodb-flow-control lagging-standby-failover quorum-writes write-quorum
I wrote something but cannot read it back: session-guarantees eventual-reads own-writes-on-a-secondary global-table-sessions
items that expire automatically: expiring-items
counter ends up with the wrong value: conditional-writes lightweight-transactions repeatable-reads-and-lost-updates
another customer slows me down: noisy-neighbours
adding an index to a live table: index-created-in-use
whole region goes down: global-table-strong
bank transfer between accounts: money-moves-once repeatable-reads-and-lost-updates mysql-lock-wait-timeout
picking a good partition key: hot-partition hot-partition-throttling one-query-for-a-customers-orders hot-index-partition skew-uses-the-whole-table
nodes cannot talk to each other: network-partition cp-vs-ap cassandra-network-partition gray-failure-of-a-leader
strong vs eventual: eventual-reads read-consistency-options latency-or-consistency choosing-a-consistency-level
transactions waiting on each other: long-running-transactions inserts-that-deadlock mysql-lock-wait-timeout mongodb-write-conflicts transaction-contention
real world AWS incident: dns-outage-of-2025 metadata-storm-of-2015
bulk insert drops some items: batch-write-unprocessed-items
are events delivered in order: stream-through-failover-and-split
moving data to a new shard: mongodb-range-migration mongodb-orphaned-documents split-for-size shards-under-random-faults
how does a request find the right server: path-of-a-request
merging conflicting versions: dynamo-shopping-cart siblings-without-a-failure vector-clock-truncation last-write-wins-in-riak global-table
on demand or provisioned: billing
how long until a new leader takes over: leader-election leader-crash outage-by-lease-length mongodb-failover
query on the index misses a new item: gsi-lag index-lag cassandra-index-consistency
throttled even though I have capacity: hot-partition-throttling hot-partition index-back-pressure
losing a whole availability zone: losing-a-zone leader-zone-outage
two users buy the last ticket: conditional-writes write-skew transaction-contention repeatable-reads-and-lost-updates lightweight-transactions
does an index make writes more expensive: index-units relational-secondary-index
stream consumer falls behind: poison-record stream-readers stream-fan-out
what does majority mean: quorum-writes write-quorum
postgres primary crashes: commits-lost-at-a-standby lagging-standby-failover
writing in two countries at the same time: global-table global-table-strong
unused capacity saved for later: burst-capacity
replacing a broken machine: healing-time-by-size wiped-replica storage-node-failures
isolation levels explained: write-skew repeatable-reads-and-lost-updates delete-during-update
everyone retries at once: metadata-storm-of-2015 metadata-load-is-constant
timestamps decide the winner: last-write-wins-in-riak two-writes-at-one-instant lightweight-transactions global-table
normal response time: healthy-day latency-flat-in-size-and-rate
chaos monkey testing: random-faults random-faults-in-a-region all-at-once index-under-random-faults shards-under-random-faults
sequential ids: auto-increment-ids
paging through results: queries-in-key-order
is it safe to use cassandra as a queue: cassandra-tombstones`;

/** These measure the search, so add no synonym for them. */
const heldOutPhrases = `what happens when a server crashes: storage-node-failures leader-crash leader-election healing-time-by-size
reads return yesterday's value: eventual-reads replica-lag
why am I getting rate limited: hot-partition-throttling hot-partition on-demand-doubling index-back-pressure burst-capacity
black friday traffic: on-demand-doubling burst-capacity billing
how does leader voting work: leader-election election-keeps-committed-writes gray-failure-of-a-leader
secondary index delay: gsi-lag index-lag
prevent two clients overwriting each other: conditional-writes lightweight-transactions repeatable-reads-and-lost-updates last-write-wins-in-riak
are transactions slower: transaction-cost
old rows removed after a while: expiring-items
multi region writes conflict: global-table global-table-strong
consistency versus availability: cp-vs-ap more-available network-partition
partition gets too big: split-for-size healing-time-by-size
mongo loses acknowledged writes: mongodb-rollback mongodb-write-concerns
processing the same record twice: stream-aggregate stream-through-failover-and-split stream-fan-out money-moves-once
deploying new software to the cluster: rolling-deployment updating-a-fleet
how many replicas must confirm a write: quorum-writes write-quorum mongodb-write-concerns choosing-a-consistency-level
replay production traffic: request-log-replay my-table
coordinator fails in the middle of a commit: transactions-with-dying-coordinators
celebrity user problem: hot-partition hot-partition-throttling skew-uses-the-whole-table
old leader still thinks it is in charge: one-leader-at-a-time clock-drift-against-a-lease network-partition`;

/** Returns the phrases that have no fitting scenario among their first three matches. */
async function listMisses(lines: string): Promise<readonly string[]> {
  const index = await readScenarioIndex({ scenarios });
  return lines.split("\n").flatMap((line) => {
    const [phrase, fitting] = line.split(": ") as [string, string];
    const best = searchScenarios(index, phrase).slice(0, 3);
    return best.some(({ name }) => fitting.split(" ").includes(name)) ? [] : phrase;
  });
}

test("a phrase in a learner's words finds a fitting scenario [slow]", async (t) => {
  t.deepEqual(await listMisses(tuningPhrases), ["everyone retries at once"]);
});

test("at least 16 of 20 held-out phrases find a fitting scenario [slow]", async (t) => {
  const misses = await listMisses(heldOutPhrases);
  t.true(misses.length <= 4, misses.join("\n"));
});

test("nonsense finds nothing [slow]", async (t) => {
  const index = await readScenarioIndex({ scenarios });
  for (const phrase of [
    "",
    "?",
    "the",
    "asdf qwer",
    "how do I bake bread",
    "paint my kitchen table blue",
  ])
    t.deepEqual(searchScenarios(index, phrase), [], phrase);
});

test("a search shows ten matches, and --all shows the others [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const listNames = (out: string) => out.match(/^[a-z0-9-]+(?= {2})/gm)!;
  const { out } = await type("list", "failover");
  const all = listNames((await type("list", "failover", "--all")).out);
  t.deepEqual(listNames(out), all.slice(0, 10));
  t.true(out.includes(`--all shows ${all.length - 10} more.\n${all.length} scenarios;`));
});
