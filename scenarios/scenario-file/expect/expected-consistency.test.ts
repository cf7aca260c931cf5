import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file.ts";

const run = async (keys: string) =>
  simulate(await parseScenario(`{ ${keys} }`), { seed: 1 }).cases[0]!;

async function check(name: string, keys: string) {
  const { properties, facts } = await run(`${keys}, expect: { holds: ${name} }`);
  return { ...properties.find((each) => each.name === name)!, facts };
}

test("increments that repeat rolled-back results are not serializable", async (t) => {
  const keys = `faults: [{ at: 1s, isolate: a }], duration: 16s, workload: { rate: 5/s, keys: 3, requests: transact-add-one }`;
  const checkAt = (level: string) =>
    check("transactions-serializable", `systems: "mongodb:${level}", ${keys}`);
  t.like(await checkAt("w:1+local"), { verdict: "broken", anomaly: { name: "lost-update" } });
  t.like(await checkAt("majority"), { verdict: "holds" });
});

const oneWorker = (requests: string) =>
  `duration: 300ms, workload: { clients: 1, workers: 1, keys: 1, requests: "put,${requests}" }`;

for (const [name, keys] of Object.entries({
  queries: `systems: "dynamodb:eventual", ${oneWorker("query")}`,
  scans: `systems: "dynamodb:eventual", ${oneWorker("scan")}`,
  "GSI queries": `systems: dynamodb, duration: 1s, table: { indexes: [{ name: by-state, partitionKey: state }] }, workload: { rate: 50/s, requests: "put,get,query", index: by-state, attributes: { state: 2 }, keys: 20, items: 0 }`,
  "read transactions": `systems: "mongodb:w:1+local", faults: [{ at: 1s, isolate: a }], duration: 16s, workload: { rate: 10/s, keys: 3, requests: "add-one,transact-get", transactions: { writes: add-one } }`,
})) {
  test(`stale ${name} fail no-stale-reads, but no guarantee [check]`, async (t) => {
    const { verdict, reason, facts } = await check("no-stale-reads", keys);
    t.is(verdict, "broken", reason);
    t.is(Number.parseInt(reason, 10), facts!.queries![0]!.stale);
    t.is((await run(keys)).verdict, "holds");
  });
}

test("strong queries pass no-stale-reads", async (t) => {
  t.like(await check("no-stale-reads", `systems: "dynamodb:strong", ${oneWorker("query")}`), {
    verdict: "holds",
  });
});

for (const system of ["postgres", "mongodb"]) {
  test(`interactive transactions need no accounts on ${system}`, async (t) => {
    const keys = (requests: string) =>
      `systems: ${system}, duration: 1s, workload: { rate: 10/s, requests: ${requests} }`;
    t.like(await check("acknowledged-writes-survive", keys("interactive-transaction")), {
      verdict: "holds",
    });
    for (const requests of [
      "interactive-transaction, transactions: { writes: put }",
      '"interactive-transaction,transact-put"',
    ])
      await t.throwsAsync(async () => parseScenario(`{ ${keys(requests)} }`), {
        message: /set transactions to/,
      });
  });
}
