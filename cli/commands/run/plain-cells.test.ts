/** A table states what clients saw, in words that need no legend. */

import test, { type ExecutionContext } from "ava";
import { createCatalogCli } from "./stored-run.test-helper.ts";

/** Returns the output with " | " between the cells of a table. */
async function print(t: ExecutionContext, line: string, file = "") {
  const { type } = createCatalogCli(t, { "f.yaml": file });
  const { code, out, err } = await type(...`${line} --no-report --jobs 1`.split(" "));
  t.is(code, 0, out + err);
  // Only an answer starts with ▲, and a row of a table has several cells.
  t.notRegex(out, /[≥≤]|^▲.*\S {2,}\S.*\S {2,}\S/m);
  return out.replaceAll(/(?<=\S) {2,}/g, " | ").replaceAll("\u00a0", " ");
}

const topics = "leader-election quorum-writes cp-vs-ap gsi-lag hot-partition-throttling";

test.serial(
  "the first page has each answer, its reason and only the topic's columns [check]",
  async (t) => {
    const text = await print(t, `run ${topics} --seed 7`);
    const tables = text.match(/^ {2}case \|.*/gm)!.map((line) => line.trim());
    t.deepEqual(tables, [
      "case | write outage | failovers",
      "case | lost writes | write outage",
      "case | writes not served, majority side | writes not served, minority side | stale reads",
      "case | median lag | longest lag | stale queries | not served",
      "case | requests throttled",
    ]);
    for (const row of [
      "follower crash | none seen | 0",
      "W=1, failover | 23 | 1.83 s to 2.03 s with rollback",
      "DynamoDB | 1.6 % | 93 of 93 | none",
      "healthy GSI | 8.01 ms | 70.1 ms | 5 of 29 | none",
    ])
      t.true(text.includes(`\n  ${row}\n`), row);
    const prose = text.replaceAll(/\s+/g, " ");
    t.regex(prose, /For 1\.92 s when the leader crashes\. .* the old lease \(2 s\)/);
    t.regex(prose, /The driver tries unreachable nodes until heartbeats fail/);
    t.regex(prose, /One key lives in one partition/);
    t.notRegex(text, /✖|checks? passed/);
    t.regex(text, /^verdict: holds — Every case behaved .* Checks: --verbose$/m);
  },
);

const partition = `systems: [dynamodb, "dynamo:R1W1", "cassandra:ONE"]
workload: { rate: 10/s, writes: 50%, keys: 10, reads: strong }
faults: [{ at: 2s, partition: [a, [b, c]], for: 60s }]
duration: 64s
metrics: [longestOutage, staleReads]`;

test.serial("each side has a column, with a range or without a length [check]", async (t) => {
  const second = await print(t, "run f.yaml --seed 2", partition);
  t.regex(second, /case \| write outage, majority side \| write outage, minority side/);
  t.regex(second, /dynamodb:strong \(CP\) \| \d+ ms to 2\.\d+ s \| 59\.\d s/);
  t.regex(second, /cassandra:ONE \(AP\) \| none seen \| none seen/);
  t.regex(
    await print(t, "run f.yaml --seed 3", partition),
    /R1W1 \(AP\) \| none seen \| none seen/,
  );
});

test.serial(
  "an outage says that it was a rollback, and the outcome's symbol covers it [check]",
  async (t) => {
    const text = await print(
      t,
      "run quorum-writes leader-election --seed 7 --metrics longestOutage",
    );
    t.regex(text, /W=1, failover \| 1\.83 s to [\d.]+ s with rollback/);
    t.regex(
      await print(t, "run quorum-writes --seed 7"),
      /^outcome: ✖ At W=1, a failover left 23 writes/m,
    );
  },
);

const crash = `systems: [dynamodb, "mongodb:majority", "postgres:on"]
workload: { rate: 10/s }
faults: [{ at: 2s, crash: leader, for: 30s }]
duration: 40s`;

test.serial(
  "the default columns show a long wait although no request failed [check]",
  async (t) => {
    const text = await print(t, "run f.yaml --seed 1", crash);
    t.regex(
      text,
      /case \| not served \| longest wait \| write outage \| consistency\n.*lost writes none/s,
    );
    t.regex(text, /mongodb:majority \| none \| [123]\d\.\d s \| 1\d\.\d s/);
  },
);

test.serial(
  "a percentile is of served requests, beside the harm that it does not show [check]",
  async (t) => {
    const text = await print(t, "run f.yaml --seed 1", `${crash}\nmetrics: [writeLatencyP50]`);
    t.regex(text, /case \| write p50 \| not served \| longest wait \| write outage\n/);
    t.regex(text, /postgres:on \| [12]\.\d\d ms if served \| [\d.]+ %/);
  },
);

test.serial("chosen metrics never hide lost writes [check]", async (t) => {
  const file = `systems: [dynamodb]
workload: { rate: 20/s, writes: 80%, keys: 20, reads: strong, items: 0 }
faults: [{ at: 1s, partition: [leader, followers], for: 3s }]
duration: 5s
cases: [{ name: one, settings: { writeQuorum: 1 } }, { name: two }]
metrics: [requestsFailed]`;
  const text = await print(t, "run f.yaml --seed 7", file);
  t.regex(text, /not served \| lost writes\n✖ one \| writeQuorum: 1 \| none \| \d+\n {2}two/);
});

test.serial("an outage that outlasts the workload is unfinished", async (t) => {
  const file = `systems: [dynamodb, mongodb]
workload: { rate: 10/s }
faults: [{ at: 1s, crash: leader }]
duration: 5s`;
  t.regex(await print(t, "run f.yaml --seed 1", file), /mongodb.* \| unfinished after [34]/);
});

test.serial(
  "compare names the databases by what they gave up, and omits no problem [check]",
  async (t) => {
    const systems = "dynamodb,dynamo,cassandra:ONE,cassandra:QUORUM,mongodb:w:1+local";
    const text = await print(t, `compare cp-vs-ap --seed 1 --systems ${systems}`);
    t.regex(text, /Gave up availability \(CP\)\n.*dynamodb:strong .*\n.*cassandra:QUORUM /);
    t.regex(text, /Gave up consistency \(AP\)\n.*dynamo .*\n.*cassandra:ONE /);
    t.regex(text, /Gave up both\n✖ mongodb:w:1\+local .* \d+\n/);
    t.regex(text, /database \|.*stale.*lost/);
  },
);

test.serial("the longest wait of interactive transactions is that of a whole one", async (t) => {
  const file = `systems: [postgres]
workload: { rate: 30/s, requests: interactive-transaction, isolation: serializable, keys: 3, items: 3 }
duration: 4s`;
  const text = (await print(t, "run f.yaml --seed 11", file)).replaceAll(/\s+/g, " ");
  t.regex(text, /▲ postgres .* requests .* longest wait 1\.01 s for a transaction/);
});

test.serial("metrics rejects a check that no case expects, and says what to do", async (t) => {
  const { type } = createCatalogCli(t, {
    "f.yaml": "systems: [postgres]\nmetrics: [linearizable]",
  });
  const { code, err } = await type("run", "f.yaml");
  t.is(code, 254);
  t.regex(err, /"linearizable" is a check that no case expects: add it to expect\.holds/);
});
