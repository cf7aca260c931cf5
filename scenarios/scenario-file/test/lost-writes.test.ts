import test from "ava";
import { getSystemChecks } from "../../../properties/contracts/system-checks.ts";
import { describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { mutateRole } from "../../systems/role-mutation.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const survival = "acknowledged-writes-survive";
const run = async (text: string) => simulate(await parseScenario(text), { seed: 1 }).cases[0]!;
const findCheck = ({ properties }: CaseResult, name = survival) =>
  properties.find((each) => each.name === name);

const rollback = (system: string, requests = "put", keys = 3) => `systems: ${system}
workload: { rate: 5/s, requests: ${requests}, keys: ${keys} }
faults: [{ at: 1s, isolate: a, for: 40s }]
duration: 50s`;

const globalTable = (requests: string, keys: number) => `systems: dynamodb
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, requests: "${requests}", keys: ${keys} }
duration: 2s`;

const cassandraPuts = `systems: cassandra:QUORUM
workload: { rate: 1/s, requests: put, keys: 10000 }
duration: 12s`;

const wipe = (system: string) => `systems: ${system}
workload: { rate: 10/s, requests: put, keys: 10000 }
faults: [{ at: 1s, isolate: a, for: 3s }, { at: 3s, wipe: storage-a-1, for: 1s }]
duration: 8s`;

/** With three keys, later puts replace every lost write. */
const hiddenLoss = (system: string, faults: string) => `systems: ${system}
topology: { leader: a }
workload: { rate: 10/s, requests: put, keys: 3 }
faults: [${faults}]
duration: 50s`;

const wipedPrimary = "{ at: 1s, isolate: a, for: 2s }, { at: 3s, wipe: storage-a, for: 1s }";

for (const [name, file] of Object.entries({
  "a wiped MongoDB primary": hiddenLoss("mongodb:w:1", wipedPrimary),
  "a wiped PostgreSQL primary": hiddenLoss("postgres:local", wipedPrimary),
  "a crash with asynchronous commits": hiddenLoss(
    "postgres:off",
    "{ at: 1s, isolate: a, for: 2s }, { at: 3s, crash: storage-a, for: 1s }",
  ),
  "a MongoDB rollback": rollback("mongodb:w:1"),
  "a rollback of increments": rollback("mongodb:w:1", "add-one"),
  "a PostgreSQL rewind": rollback("postgres:local"),
  "PostgreSQL's interactive transactions": rollback(
    "postgres:local",
    "interactive-transaction",
    1_000,
  ),
  "MongoDB's interactive transactions": rollback("mongodb:w:1", "interactive-transaction"),
  "PostgreSQL's write transactions": rollback("postgres:local", "transact-put"),
  "a global counter": globalTable("add-one", 2),
  "a wiped Cassandra node": wipe("cassandra:ONE"),
  "a wiped Dynamo node": wipe("dynamo:R1W1"),
})) {
  test(`the outcome, the metric, the incidents and the check count the same loss for ${name} [slow]`, async (t) => {
    const result = await run(`${file}\nexpect: { holds: ${survival} }`);
    const count = result.measures.lost!.value;
    t.like(findCheck(result), { verdict: "broken", count });
    t.regex(describeCaseOutcome(result).label, new RegExp(`^${count} (write|update)`));
    const incidents = result.facts!.incidents!.filter(({ kind }) => kind === "loss");
    t.is(
      incidents.reduce((sum, each) => sum + each.count, 0),
      count,
    );
    t.is((await run(file)).verdict, "holds", "the database allows this loss");
  });
}

test("later puts do not hide what DynamoDB loses with a write quorum of one", async (t) => {
  const file = `${hiddenLoss("dynamodb", "{ at: 1s, isolate: a, for: 5s }")}
expect: { holds: ${survival} }`.replace("50s", "10s");
  t.is(findCheck(await run(file))?.verdict, "holds");
  t.is(findCheck(await run(`${file}\nsettings: { writeQuorum: 1 }`))?.verdict, "broken");
});

test("a loss that a lying disk may have caused in DynamoDB is unknown", async (t) => {
  const faults =
    "{ at: 1s, lost-unsynced-writes: storage-a, confirmedToo: true }, { at: 2s, crash: storage-a }";
  const file = hiddenLoss("dynamodb", faults).replace("50s", "8s");
  t.is(findCheck(await run(`${file}\nexpect: { holds: ${survival} }`))?.verdict, "unknown");
});

/** Runs a file as if the last write that one client sent had been dropped, and returns the exemption. */
async function explainDroppedWrite(file: string, check = survival): Promise<string | undefined> {
  const scenario = await parseScenario(file);
  const { guarantees } = getSystemChecks(scenario.cases[0]!.system);
  const guarantee = guarantees!.find(({ property }) => property.name === check)!;
  const { exemption } = guarantee;
  let reason: string | undefined = "the exemption was not consulted";
  guarantee.exemption = (run) => {
    const { operations } = run.history;
    const last = operations.findLast(
      ({ kind, outcome }) =>
        kind === (check === "no-lost-updates" ? "update" : "put") && outcome === "ok",
    )!;
    const key = last.key.replace(/\d+(?=\D*$)/, "other");
    const item = { ...last.item, key: (last.item ?? last).key.replace(/(key-)?\d+$/, "other") };
    const dropped = { ...last, key, item, ...(/w:1/.test(file) && { consistency: "majority" }) };
    // The check of sets does not inspect the replicas.
    const reads = operations
      .filter(({ phase }) => phase === "audit" && check.startsWith("set-"))
      .map(({ siblings: _, ...read }) => ({ ...read, key, item, result: undefined }));
    const history = { ...run.history, operations: [...operations, dropped, ...reads] };
    reason = exemption!({ ...run, history });
    return exemption!(run);
  };
  try {
    simulate(scenario, { seed: 1 });
  } finally {
    Object.assign(guarantee, { exemption });
  }
  return reason;
}

const lyingDisk = (system: string, duration: string) => `systems: ${system}
topology: { leader: a }
workload: { rate: 5/s, requests: put, keys: 10000 }
faults:
  - { at: 1s, lost-unsynced-writes: storage-a, confirmedToo: true, for: 2s }
  - { at: 2s, crash: storage-a }
duration: ${duration}`;

for (const [name, file] of Object.entries({
  "PostgreSQL's earlier lying disks": lyingDisk("postgres:on", "45s"),
  "MongoDB's earlier lying disks": lyingDisk("mongodb", "20s"),
  "Dynamo's earlier lying disks": lyingDisk("dynamo", "8s").replace("topology: { leader: a }", ""),
  "DynamoDB's earlier lying disks": lyingDisk("dynamodb", "8s"),
  "conflicts between Regions": globalTable("put,add-one,delete", 2),
  "writes at w:1": rollback("mongodb:w:1"),
  "Cassandra's lost copies": wipe("cassandra:ONE"),
  "rows that expire later": `${cassandraPuts}\nsettings: { timeToLive: 1h }`,
  "earlier ring changes": `${cassandraPuts}\ntopology: { zones: { a: 2, b: 1, c: 1 } }\nfaults: [{ at: 1s, join: storage-a-2, streaming: false }]`,
  "Dynamo's lost copies": wipe("dynamo:R1W1"),
})) {
  test(`${name} do not excuse the loss of another item`, async (t) => {
    t.is(await explainDroppedWrite(file), undefined);
  });
}

test("Cassandra's lost copies do not excuse the lost increment of another counter [slow]", async (t) => {
  const file = wipe("cassandra:ONE").replace("put", "add-one, items: 0");
  t.is(await explainDroppedWrite(file, "no-lost-updates"), undefined);
  t.is((await run(file)).verdict, "holds");
  t.is((await run(`${file}\nexpect: { holds: no-lost-updates }`)).verdict, "broken");
});

test("Dynamo's lost copies do not excuse a later addition to another set", async (t) => {
  const file = `${wipe("dynamo:R1W1")}\nsettings: { dottedVersionVectors: on }`.replace(
    "rate: 10/s, requests: put",
    "workers: 1, thinkTime: 500ms, requests: add-to-set",
  );
  t.is(await explainDroppedWrite(file, "set-additions-survive"), undefined);
});

const locks = (level: string, faults: string, more = "") => `systems: cassandra:LOCAL_QUORUM
topology: { dataCenters: { one: { nodes: 3 }, two: { nodes: 3 } }, roundTrip: 20ms }
settings: { serialConsistency: ${level} }
workload: { rate: 20/s, requests: put-if-absent, keys: 20 }
faults: [${faults}]
duration: 3s
${more}`;

const partition = "{ at: 100ms, partition: [one, two] }";

test("LOCAL_SERIAL in two data centers has a bad outcome, which fails only an expectation [slow]", async (t) => {
  const result = await run(locks("LOCAL_SERIAL", partition));
  t.is(result.verdict, "holds");
  t.like(describeCaseOutcome(result), {
    tone: "bad",
    label: "Conflicting lightweight transactions in different data centers",
  });
  const expect = "expect: { holds: cassandra-lwts-see-earlier-commits }";
  t.is((await run(locks("LOCAL_SERIAL", partition, expect))).verdict, "broken");
});

for (const level of ["SERIAL", "LOCAL_SERIAL"]) {
  test(`a missed commit within one ${level} quorum is still a failure`, async (t) => {
    // Every client is in the first data center.
    const scenario = await parseScenario(
      locks(level, "").replace("two: { nodes: 3", "$&, clients: 0"),
    );
    const result = mutateRole(node, ({ state, handle }) => {
      handle();
      state.rows.clear();
    })(() => simulate(scenario, { seed: 1 }).cases[0]!);
    const check = findCheck(result, "cassandra-lwts-see-earlier-commits")!;
    t.like(check, { verdict: "broken", expected: "holds" });
    t.regex(check.reason, /without seeing the write/);
  });
}
