/** Measures checking stored histories: long histories of one object, and many short ones. */

import { checkText } from "../properties/checks/history-files/check-text.ts";
import { checkLinearizable } from "../properties/checks/linearizability/check.ts";
import { casRegister } from "../properties/checks/linearizability/models/cas-register.ts";
import { createMultiObjectModel } from "../properties/checks/linearizability/models/multi-object.ts";
import {
  type RegisterCall,
  register,
} from "../properties/checks/linearizability/models/register.ts";
import {
  createPart,
  type Part,
  type TimedCall,
} from "../properties/checks/linearizability/part.ts";
import { createStreams, type RandomStream } from "../sim/kernel/random/random.ts";
import { type Benchmark, type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";
import { measureCpuSeconds, measureInterleaved, median } from "./measure.ts";

/** Whether every write has a distinct value or writes repeat a few values. */
type Values = "distinct" | "few";

export const checkStored: Benchmark = {
  name: "check-stored",
  about: "checking stored histories: long single-register histories, and many short text histories",
  run(effort) {
    const work = {
      "distinct values, one register, 100,000 operations": measureSingleRegister(
        100_000,
        "distinct",
        effort,
      ),
      "few values, one register, 50,000 operations of 10 clients": measureSingleRegister(
        50_000,
        "few",
        effort,
      ),
      "ten registers checked as one object, 400 operations": measureCombinedRegisters(effort),
      "100 text histories of 80 operations, parsed and checked": measureTextHistories(effort),
    };
    const goals: Readonly<Record<string, number>> = {
      "distinct values, one register, 100,000 operations": 150,
      "few values, one register, 50,000 operations of 10 clients": 2_000,
    };
    const rates = measureInterleaved(effort, work);
    return Object.entries(rates).map(([name, each]): BenchmarkResult => {
      const goal = goals[name];
      const value = 1_000 / median(each);
      return {
        ...{ name, value, unit: "CPU ms", repetitions: effort.repetitions },
        ...(goal === undefined ? {} : { goal: { of: "value", atMost: goal } as const }),
      };
    });
  },
};

function measureSingleRegister(count: number, values: Values, effort: Effort): () => number {
  const part = registerPart(scaled(count, effort), 10, values, createStreams(1)("check-stored"));
  return () => measureCheckRate(() => checkLinearizable([part], register).verdict);
}

/** Ten clients use ten registers, which are checked as a single object. */
function measureCombinedRegisters(effort: Effort): () => number {
  const timed = generateCalls(scaled(400, effort), 10, 10, "few", createStreams(2)("check-stored"));
  const whole = createPart(
    "all",
    timed.map(({ object, call, invoked, returned }) => {
      return { call: { object, call }, invoked, returned };
    }),
  );
  return () =>
    measureCheckRate(
      () => checkLinearizable([whole], createMultiObjectModel(casRegister, 10)).verdict,
    );
}

function measureTextHistories(effort: Effort): () => number {
  const random = createStreams(3)("check-stored");
  const texts = Array.from({ length: scaled(100, effort) }, () =>
    formatEdnHistory(registerPart(80, 5, "few", random)),
  );
  return () =>
    measureCheckRate(() => {
      const verdicts = texts.map((text) => checkText(text, {})[0]!.outcome.verdict);
      return verdicts.find((verdict) => verdict !== "holds") ?? "holds";
    });
}

function measureCheckRate(runCheck: () => string): number {
  let verdict = "";
  const seconds = measureCpuSeconds(() => {
    verdict = runCheck();
  });
  if (verdict !== "holds") throw new Error(`a valid history got the verdict ${verdict}`);
  return 1 / seconds;
}

const registerPart = (
  count: number,
  clients: number,
  values: Values,
  random: RandomStream,
): Part<RegisterCall> => createPart("register", generateCalls(count, clients, 1, values, random));

/**
 * Generates a valid register history, in which each call takes effect at a random time between its
 * invocation and response.
 */
function generateCalls(
  count: number,
  clients: number,
  objects: number,
  values: Values,
  random: RandomStream,
): readonly (TimedCall<RegisterCall> & { readonly object: number })[] {
  const clientIdleAt = new Float64Array(clients);
  const calls = Array.from({ length: count }, () => {
    const client = random.below(clients);
    const invoked = clientIdleAt[client]! + 1 + random.below(100);
    const returned = invoked + 1 + random.below(1_000);
    clientIdleAt[client] = returned;
    const point = invoked + random.below(returned - invoked);
    return { invoked, returned, point, object: random.below(objects) };
  });
  calls.sort((one, two) => one.point - two.point || one.invoked - two.invoked);
  const registers: (number | undefined)[] = Array.from({ length: objects });
  let lastValue = 0;
  return calls.map(({ invoked, returned, object }) => {
    const kind = random.below(2) === 0 ? "write" : "read";
    if (kind === "write") registers[object] = values === "few" ? 1 + random.below(5) : ++lastValue;
    return { call: { kind, value: registers[object] }, invoked, returned, object };
  });
}

/** Formats a history as Jepsen does, with one event per line in time order. */
function formatEdnHistory({ calls, invoked, returned }: Part<RegisterCall>): string {
  const events = calls.flatMap(({ kind, value }, process) => {
    const fields = `:f :${kind}, :value ${value ?? 0}, :process ${process}}`;
    return [
      { at: invoked[process]!, line: `{:type :invoke, ${fields}` },
      { at: returned[process]! + 0.5, line: `{:type :ok, ${fields}` },
    ];
  });
  return events
    .sort((one, two) => one.at - two.at)
    .map(({ line }) => line)
    .join("\n");
}
