import test from "ava";
import { asObject } from "../../scenarios/inputs/parsing.ts";
import { isCallFault, type ProgramFault } from "./call-fault.ts";
import { CallInterceptor, type CallingProcess } from "./call-interceptor.ts";
import type { CallRecord } from "./call-record.ts";
import { planCallFaults } from "./draw-call-faults.ts";
import { planSuiteFaults } from "./draw-suite-faults.ts";
import { searchSeeds } from "./seed-search.ts";

const program: CallingProcess = {
  name: "program",
  elapsed: () => 0,
  wait: async () => {},
  async send(operation, input, { leaveUnprocessed }) {
    if (operation !== "BatchWriteItem") return { status: 200, body: {} };
    const requests = asObject(asObject(input).RequestItems).things as readonly object[];
    const things = requests.filter((_, index) => leaveUnprocessed?.(index, requests.length));
    return { status: 200, body: { UnprocessedItems: things.length > 0 ? { things } : {} } };
  },
};

/** Each test has its own table. The client retries without limit, and sends no attempt number. */
async function runSuite(tests: number, faults: readonly ProgramFault[] = []) {
  const interceptor = new CallInterceptor(faults);
  let maxAttempts = 0;
  const send = async (operation: string, input: object, attempt = 1): Promise<void> => {
    maxAttempts = Math.max(maxAttempts, attempt);
    const { status, body } = await interceptor.call(program, operation, input);
    const RequestItems = asObject(asObject(body).UnprocessedItems);
    if (status !== 200) await send(operation, input, attempt + 1);
    else if (RequestItems.things) await send(operation, { RequestItems }, attempt + 1);
  };
  for (let id = 0; id < tests; id += 1) {
    await send("CreateTable", { id });
    await send("BatchWriteItem", { RequestItems: { things: [{ id }, {}, {}, {}] } });
    await Promise.all([1, 2, 3].map((part) => send("UpdateItem", { id, part })));
    await send("GetItem", { id });
    await send("DeleteTable", { id });
  }
  return { calls: interceptor.calls, appliedFaults: interceptor.appliedFaults, maxAttempts };
}

const plan = async (tests: number, mode: "random" | "strict" = "random") =>
  planSuiteFaults((await runSuite(tests)).calls, { mode });
const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

test("the number of faults grows with the number of calls", async (t) => {
  for (const tests of [40, 400]) {
    const draw = await plan(tests);
    const faultsPerCall = seeds.flatMap(draw).length / (seeds.length * tests * 5);
    t.true(faultsPerCall > 0.03 && faultsPerCall < 0.08, `${faultsPerCall} for ${tests} tests`);
  }
});

for (const [tests, mode] of [
  [2, "random"],
  [50, "random"],
  [50, "strict"],
] as const) {
  test(`${mode} faults in ${tests} tests spare table operations and the third attempt`, async (t) => {
    const draw = await plan(tests, mode);
    const attempts: number[] = [];
    for (const seed of tests === 2 ? [...Array(100).keys()] : seeds) {
      const faults = draw(seed).filter(isCallFault);
      const { calls, appliedFaults, maxAttempts } = await runSuite(tests, faults);
      attempts.push(maxAttempts);
      t.false(appliedFaults.some(({ call }) => calls[call - 1]!.operation.endsWith("Table")));
      // Retries do not shift the later faults off their targets.
      t.true(appliedFaults.length >= Math.floor(0.8 * faults.length) - 1);
    }
    t.is(Math.max(...attempts), 3);
  });
}

test("a small program gets the same first fault as in everySeedPasses", async (t) => {
  const { calls } = await runSuite(1);
  const [inSuite, alone] = [planSuiteFaults, planCallFaults].map((each) =>
    seeds.map((seed) => {
      const faults: readonly ProgramFault[] = each(calls, { mode: "random" })(seed);
      const [first] = faults.filter(isCallFault).sort((one, other) => one.call - other.call);
      return [first?.kind, first?.call];
    }),
  );
  t.deepEqual(inSuite, alone);
});

test("a lost call of a command does not wait for a timeout", async (t) => {
  const request = { operation: "GetItem", position: 1, attempt: 1 };
  const fault = { kind: "lose-request", process: "program", call: 1, request } as const;
  const waits: number[] = [];
  const wait = async (length: number): Promise<void> => void waits.push(length);
  await new CallInterceptor([fault]).call({ ...program, wait }, "GetItem", {});
  t.deepEqual(waits, [0]);
});

const isRepeatedUpdate = ({ operation, input, notes }: CallRecord, id: number): boolean =>
  operation === "UpdateItem" &&
  asObject(input).id === id &&
  notes.includes("applied, but the response was lost");

test("a failure with hundreds of faults shrinks to its cause in few runs [slow]", async (t) => {
  const draw = await plan(1_000);
  t.true(draw(1).length > 200);
  const { calls } = await runSuite(1_000, draw(1));
  const buggyTest = [...Array(1_000).keys()].find(
    (id) => id > 300 && calls.some((call) => isRepeatedUpdate(call, id)),
  )!;
  for (const [tests, maxRuns] of [
    [1_000, 20],
    [buggyTest + 1, 8],
  ] as const) {
    let runs = 0;
    const { failure } = await searchSeeds({
      seeds: [1],
      planFaults: () => draw,
      async runOnce(_seed, faults) {
        runs += 1;
        const run = await runSuite(tests, faults);
        const isBroken = run.calls.some((call) => isRepeatedUpdate(call, buggyTest));
        return { ...run, failure: isBroken ? { error: "counted twice" } : undefined };
      },
    });
    const call = failure?.run.calls.find((each) => isRepeatedUpdate(each, buggyTest))?.call;
    t.deepEqual(failure?.faults, [{ kind: "lose-response", process: "program", call }]);
    t.true(runs <= maxRuns, `${runs} runs`);
  }
});

test("shrinking gives up on a failure that needs all of its faults", async (t) => {
  const faults = [...Array(300).keys()].map((call) => ({
    kind: "throttle" as const,
    process: "program",
    call,
  }));
  let runs = 0;
  const { failure } = await searchSeeds({
    seeds: [1],
    planFaults: () => () => faults,
    async runOnce(_seed, { length }) {
      runs += 1;
      return { calls: [], appliedFaults: [], failure: length < 300 ? undefined : { error: "" } };
    },
  });
  t.deepEqual([runs, failure?.faults.length], [44, 300]);
});
