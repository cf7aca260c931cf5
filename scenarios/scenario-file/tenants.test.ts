import test from "ava";
import { InputError } from "../inputs/parsing.ts";
import { runEachSystem, runFile } from "./run-file.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

const run = (file: object) => runEachSystem(JSON.stringify(file));

test("each phase sends its own requests during its own interval, on every system", async (t) => {
  const systems = await run({
    systems: ["dynamodb", "cassandra:ONE"],
    workload: { rate: "50/s", keys: 10 },
    phases: { load: { until: "1s", writes: "100%" }, read: { until: "3s", requests: "get" } },
  });
  for (const { name, attempts, metric, failures } of systems) {
    const isInPhase = ({ tenant, kind, invoked }: (typeof attempts)[number]) =>
      tenant === "load"
        ? kind === "put" && invoked < 1e6
        : kind === "get" && invoked >= 1e6 && invoked < 3e6;
    t.true(attempts.every(isInPhase), name);
    // Three standard deviations of the Poisson counts.
    t.true(Math.abs(metric("load.attempts") - 50) < 22, name);
    t.true(Math.abs(metric("read.attempts") - 100) < 30, name);
    t.deepEqual(failures, []);
  }
});

test("a tenant has its own clients, and its rate schedule starts with it", async (t) => {
  const [{ attempts }] = (await run({
    systems: "dynamodb-partition",
    duration: "4s",
    tenants: {
      app: { rate: "20/s" },
      job: { from: "2s", clients: { b: 1 }, rate: ["0/s:1s", "100/s"] },
    },
  })) as [Awaited<ReturnType<typeof run>>[number]];
  const job = attempts.filter(({ tenant }) => tenant === "job");
  t.true(job.length > 70 && job.every(({ invoked }) => invoked >= 3e6));
  t.deepEqual([...new Set(job.map(({ process }) => process))], ["client-job-b-1"]);
});

test("a worker waits for its response and its think time", async (t) => {
  const workload = { workers: 2, thinkTime: "100ms", clients: 3, writes: 0 };
  const [system] = await run({ systems: "dynamodb-partition", workload, duration: "2s" });
  // Six workers, each with one request per 101 ms or so.
  t.true(Math.abs(system!.metric("requests") - 120) <= 6, `${system!.metric("requests")}`);
});

test("a bound can name a phase, and an event can have a minimum or a maximum [slow]", async (t) => {
  const getVerdict = async (expect: object) => {
    const phases = { slow: { until: "1s", rate: "10/s" }, fast: { until: "2s", rate: "100/s" } };
    const file = { systems: "dynamodb-partition", phases, expect };
    return (await runFile(JSON.stringify(file))).result.verdict;
  };
  t.is(await getVerdict({ metrics: { "fast.attempts": { min: 50 } } }), "holds");
  t.is(await getVerdict({ metrics: { "slow.attempts": { min: 50 } } }), "broken");
  t.is(await getVerdict({ metrics: { "slow.attempts": { min: 50, violated: "slow" } } }), "holds");
  t.is(await getVerdict({ events: { "write-acknowledged": 20 } }), "holds");
  t.is(await getVerdict({ events: { "write-acknowledged": 2_000 } }), "unknown");
  t.is(await getVerdict({ events: { "write-acknowledged": { max: 20 } } }), "broken");
});

test("randomFaults draws only the listed kinds", async (t) => {
  const randomFaults = { intensity: 5, kinds: ["crash"] };
  const file = { systems: "dynamodb-partition", workload: { rate: "5/s" }, randomFaults };
  const { result } = await runFile(JSON.stringify({ ...file, duration: "10s" }));
  const { faults } = result.cases[0]!;
  t.true(faults.length > 0 && faults.every(({ name }) => name === "crash"));
});

test("randomFaults accepts the timeline's other names for a kind", async (t) => {
  const randomFaults = { intensity: 50, kinds: ["partition", "isolate"] };
  const file = { systems: "dynamodb-partition", workload: { rate: "5/s" }, randomFaults };
  const { result } = await runFile(JSON.stringify({ ...file, duration: "10s" }));
  t.deepEqual([...new Set(result.cases[0]!.faults.map(({ name }) => name))], ["cut"]);
});

test("a random fault without effect is no error", async (t) => {
  const randomFaults = { intensity: 2, kinds: ["crash", "pause", "cut"] };
  const text = JSON.stringify({ systems: "postgres", duration: "90s", randomFaults });
  t.is((await parseScenario(text)).cases.length, 1);
});

test("the think time limits the peak that an implicit table is sized for", async (t) => {
  const workload = { clients: 6, workers: 2, thinkTime: "100ms", writes: "100%" };
  const { result } = await runFile(
    JSON.stringify({ systems: "dynamodb", workload, duration: "1s" }),
  );
  t.is(result.cases[0]!.settings.find(({ name }) => name === "peakWrite")!.value, "500");
});

test("a key that would have no effect, or that contradicts another, is an error", async (t) => {
  const global = "table: {regions: [us-east-1, eu-west-1]}";
  for (const [text, message] of [
    ["phases: {one: {}, two: {}}", /the phase one has no end/],
    ["phases: {one: {until: 5s}, two: {from: 4s}}", /after the end of the previous phase/],
    ["phases: {one: {until: 5s}}\nduration: 4s", /the workload ends at 4s/],
    ["phases: {one: {}}\ntenants: {two: {}}", /exclude each other/],
    ["tenants: {1st: {}}", /invalid name "1st"/],
    ["tenants: {app: {clients: {d: 1}}}", /unknown zone "d"/],
    ["tenants: {app: {rat: 5/s}}", /did you mean rate\?/],
    ["tenants: {app: {}}\nexpect: {metrics: {ap.served: {min: 1}}}", /did you mean app\?/],
    [`tenants: {app: {}}\n${global}`, /one tenant for each/],
    ["workload: {workers: 1, rate: 5/s}", /workers replaces rate/],
    ["workload: {thinkTime: 5ms}", /thinkTime needs workers/],
    ["workload: {hotKey: today}", /needs a distribution such as hot/],
    ["workload: {requests: transfer}", /a transfer needs accounts/],
    ["workload: {transactions: {items: 3}}", /no effect without transactions/],
    ["workload: {requests: interactive-transaction}", /no interactive transactions/],
    ["workload: {writeLevel: QUORUM}", /no write level "QUORUM"/],
    ["workload: {workers: 1}\ntable: {wcu: 5..50}", /add start: new/],
    ["table: {consumers: []}", /need a table with a stream/],
    ["faults: [{at: 1s, drain-node: storage-a-9}]", /unknown drain-node "storage-a-9"/],
    ["expect: {events: {election-wn: 1}}", /did you mean election-won\?/],
    ["expect: {events: {deadlock: 1}}", /deadlock does not apply to dynamodb/],
    ["expect: {writesResumeWithin: 1s}", /needs a fault/],
    ["randomFaults: {kinds: [crush]}", /the nearest is "crash"/],
  ] as const) {
    const expectation = { instanceOf: InputError, message };
    await t.throwsAsync(parseScenario(`systems: dynamodb\n${text}`), expectation, text);
  }
});
