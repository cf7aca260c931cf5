import { readFileSync } from "node:fs";
import test from "ava";
import { describeOutages } from "../../../../properties/outcome/fact-text.ts";
import type { Animation } from "../../../../properties/results/animation.ts";
import { parseScenario } from "../../../scenario-file/scenario-file.ts";
import { runScenario } from "../../run.ts";

async function record(file: string, seed: number, settings = {}, incident?: string) {
  const options = { seed, settings, incident, mode: "fast", record: true } as const;
  return runScenario(await parseScenario(file), options).recording.cases[0]!;
}

const recordExample = (name: string) =>
  record(
    readFileSync(new URL(`../../../../docs/example/${name}.yaml`, import.meta.url), "utf8"),
    7,
  );

const listCaptions = ({ steps }: Animation): string =>
  steps.flatMap(({ events }) => events!.map(({ text }) => text)).join(" ");

for (const system of ["dynamodb", "mongodb", "postgres:on"]) {
  test(`${system} commits a write after two replicas have flushed it, and then responds [check]`, async (t) => {
    const { film } = await record(
      `systems: [${system}]\nworkload: { rate: 5/s, writes: 100% }\nduration: 1s`,
      1,
    );
    const [{ from, messages }] = film!.steps as [Animation["steps"][0]];
    const logs = film!.logs!.filter(({ at }) => at > from);
    const { role: leader, last: entry, durable } = logs[0]!;
    t.is(durable, entry - 1);
    const commit = logs.find(({ role, committed }) => role === leader && committed === entry)!;
    const flushed = logs.filter((log) => log.at <= commit.at && log.durable === entry);
    t.true(new Set(flushed.map(({ role }) => role)).size >= 2);
    t.true(commit.at <= messages.findLast(({ kind }) => kind === "done")!.sentAt);
    t.regex(
      listCaptions(film!),
      new RegExp(`request.*appends entry ${entry}.*flushes.*commit point to ${entry}.*response`),
    );
  });
}

test("a leaderless system shows acknowledgments, but no log", async (t) => {
  const { film } = await record(
    "systems: [cassandra:QUORUM]\nworkload: { rate: 5/s, writes: 100% }\nduration: 1s",
    1,
  );
  t.is(film!.logs, undefined);
  t.regex(listCaptions(film!), /sends the write.*acknowledges the write.*response/);
});

test("each of two outages has the animation of its own failover [slow]", async (t) => {
  const { films } = await recordExample("leader-election");
  for (const [id, crash, ballot] of [
    ["outage-1", 10e6, 2],
    ["outage-2", 40e6, 3],
  ] as const) {
    const film = films![id]!;
    t.is(film.steps.find(({ name }) => name === "leader crashes")!.from, crash);
    t.is(film.roles.filter(({ part }) => part === "keeper").length, 3);
    t.regex(
      listCaptions(film),
      new RegExp(`promise ballot ${ballot}.*promises.*expires.*starts to serve`),
    );
  }
});

test("a delayed GSI update is followed past the isolated node [slow]", async (t) => {
  const { steps, roles, cuts } = (await recordExample("gsi-lag")).film!;
  const replicas = roles.filter(({ stores }) => stores === "GSI").map(({ role }) => role);
  const [isolated] = cuts[0]!.groups.find((group) => group.length === 1)!;
  t.is(replicas.length, 3);
  t.true(replicas.includes(isolated!));
  t.is(steps.find(({ name }) => name === "update is blocked")!.messages.at(-1)!.to, isolated!);
  t.like(steps.at(-1), { name: "write reaches the GSI", isKey: true });
  t.true(replicas.includes(steps.at(-1)!.messages.at(-1)!.to));
  t.false(steps.some(({ text }) => text.includes("Region")));
});

test("a conflict shows the writes of both Regions, and the value that wins [slow]", async (t) => {
  const { film, operations } = await recordExample("isolated-region");
  const ids = film!.steps.flatMap(({ requests }) => requests);
  const [lost, kept] = operations.filter(({ request }) => ids.includes(request));
  t.is(lost!.item!.key, kept!.item!.key);
  t.not(lost!.item!.table, kept!.item!.table);
  const { text, from } = film!.steps.find(({ isKey }) => isKey)!;
  const [, winner, loser] = /value, (\d+),.* It replaces (\d+),/.exec(text)!;
  const wrote = (value = "") =>
    operations.findLast(
      ({ item, result, invoked }) =>
        invoked < from && item?.key === lost!.item!.key && result === Number(value),
    )!;
  t.true(from > 30e6 && wrote(winner).invoked > wrote(loser).invoked);
  t.not(wrote(winner).item!.table, wrote(loser).item!.table);
});

test("a leader that ignores its lease responds after the lease has ended [slow]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 10 }
faults: [{ at: 1s, isolate: leader-zone, for: 3s }]
duration: 6s`;
  const expiry = (await record(file, 1)).postures.find(({ as }) => as === "lease over")!;
  const { film, postures, result } = await record(file, 1, { bug: "read-without-lease" });
  const isLinearizability = (name = "") => name.endsWith("linearizable");
  t.is(
    result.properties.filter((it) => isLinearizability(it.name) && it.verdict === "broken").length,
    2,
  );
  t.is(result.facts!.incidents!.filter(({ scope }) => isLinearizability(scope.check)).length, 1);
  t.is(postures.find(({ as }) => as === "lease over")!.from, expiry.from);
  const lease = film!.leases.findLast(({ role }) => role === expiry.role)!;
  t.true(Math.abs(lease.until - expiry.from) < 1_000);
  const { text, messages } = film!.steps.find(({ isWrong }) => isWrong)!;
  t.true(messages.find(({ from }) => from === expiry.role)!.sentAt > expiry.from);
  t.regex(text, /responds although its lease ended/);
});

test("a write without a quorum says so, and shows no other client [slow]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 30/s, keys: 8 }
faults: [{ at: 3s, kill: leader, for: 2s }, { at: 9s, pause: leader, for: 4s }, { at: 16s, crash: followers, for: 4s }]
duration: 25s`;
  const { text, messages, client } = (await record(file, 54)).film!.steps.at(-1)!;
  t.regex(text, /The leader lacks a quorum, with only 1 of 3 replicas running\./);
  t.deepEqual(
    messages.map(({ to }) => to).filter((to) => to.startsWith("client")),
    [client],
  );
});

test("a rollback is blamed only for the reads and the side that it affected [slow]", async (t) => {
  const file = `systems: [mongodb:w:1+local]
workload: { rate: 15/s, keys: 200 }
faults: [{ at: 4s, isolate: leader-zone, for: 25s }]
duration: 40s`;
  const { result, films, incidentRequests, relatedWrites } = await record(
    file,
    54,
    {},
    "stale-reads-1",
  );
  const facts = result.facts!;
  const stale = facts.incidents!.filter(({ kind }) => kind === "stale-reads");
  for (const { id, cause } of stale)
    for (const read of incidentRequests![id]!)
      t.is(
        /rolled back/.test(cause.mechanism!),
        incidentRequests!["loss-1"]!.includes(relatedWrites!.missed[read]!),
      );
  t.regex(facts.staleness!.cause!, /rolled back/);
  t.regex(
    films![stale.at(-1)!.id]!.steps.find(({ isKey }) => isKey)!.text,
    /rolls that write back/,
  );
  t.regex(
    describeOutages(facts)!,
    /^writes unavailable for .* majority side and unavailable or rolled back/,
  );
});

test("a write that another Region's write replaces is never shown to arrive [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { regions: [us-east-1, us-west-2, us-east-2], wcu: 400 }
topology: { clientFailover: { afterFailures: 3, failBackAfter: 3s }, routers: 2, timerPhases: random, placement: random }
workload: { rate: 30/s, keys: 30, batch: 2 }
faults: [{ at: 2s, outage: us-east-2, for: 5s }, { at: 3s, switch-region: us-east-1 }]
settings: { leadershipTransfer: false }
duration: 9s`;
  const { film, films, operations } = await record(file, 170031);
  const { steps } = films?.["lag-1"] ?? film!;
  const { text, messages } = steps.find(({ name }) => name === "write is replaced")!;
  t.regex(text, /^storage-us_east_1-.* from another Region, .* has been sent to us-east-2\.$/);
  const [, key, value] = /(key-\d+)=(\d+)$/.exec(messages.at(-1)!.text)!;
  const delayed = operations.find(({ request }) => request === steps[0]!.requests[0])!;
  const later = operations.find(({ argument }) => argument === Number(value))!;
  t.deepEqual([delayed.item!.key, later.item!.key], [key, key]);
  t.not(later.item!.table, delayed.item!.table);
  t.true(later.invoked > delayed.invoked);
  t.false(steps.some(({ name }) => name.startsWith("write reaches")));
});

test("a caption states simultaneous messages between the same roles once", async (t) => {
  const { film } = await record(
    `systems: [dynamodb]
workload: { rate: 100/s, writes: 100%, keys: 100 }
faults: [{ at: 1s, crash: followers, for: 3s }]
duration: 5s`,
    7,
  );
  t.regex(listCaptions(film!), /sends the error/);
  for (const { text } of film!.steps.flatMap(({ events }) => events!))
    t.notRegex(text, /(\S+ sends [^.]+\.).*\1/);
});

test("a request that a server times out is drawn from its client", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 10/s, writes: 50%, keys: 10, reads: strong }
faults: [{ at: 2s, partition: [a, [b, c]], for: 4s }]
duration: 7s`;
  const { films } = await record(file, 7);
  const { steps } = Object.values(films!).find(({ about }) => about === "refusal")!;
  const { client, messages, text } = steps.find(({ isKey }) => isKey)!;
  t.regex(text, /the request fails after \d+\sms/);
  t.like(messages[0], { from: client, kind: "put" });
  t.like(messages.at(-1), { to: client, kind: "failed" });
});
