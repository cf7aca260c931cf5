import { type CounterCall, counter } from "../../linearizability/models/counter.ts";
import { describeStoredCall } from "../call-description.ts";
import { formatEdn } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Contradiction, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of a counter that starts at 0 and supports add and read.
 *
 * @throws FormatError for any other operation
 */
export function buildCounterHistory(stored: readonly StoredCall[]): ObjectHistory<CounterCall> {
  const history = buildHistoryByObject(counter, stored, toCounterCall);
  return { ...history, contradiction: findContradiction(stored) };
}

function toCounterCall(call: StoredCall): CounterCall | undefined {
  const { f: operationName, asked: argument, answer, outcome } = call;
  if (operationName === "add") {
    return outcome === "fail"
      ? undefined
      : { kind: "add", amount: parseNumber(argument, call.line) };
  }
  if (operationName !== "read")
    throw createUnsupportedOperationError("counter", call, "add or read");
  if (outcome !== "ok" || answer === null) return undefined;
  return { kind: "read", sum: parseNumber(answer, call.lastLine) };
}

function parseNumber(datum: StoredCall["asked"], line: number): number {
  if (typeof datum === "number") return datum;
  throw new FormatError(line, `a counter has the value ${formatEdn(datum)}, expected a number`);
}

/** The sums of the increments and of the decrements among some adds. */
interface Sums {
  readonly increments: number;
  readonly decrements: number;
}

/** An add at the time of its invocation or of its completion. */
interface TimedAdd {
  readonly time: number;
  readonly amount: number;
}

/** Finds a read outside the range that the earlier and concurrent adds allow. */
function findContradiction(stored: readonly StoredCall[]): Contradiction | undefined {
  const reads = stored.flatMap((call) => {
    const read = toCounterCall(call);
    return read?.kind === "read" ? [{ call, sum: read.sum }] : [];
  });
  const adds = stored.flatMap((call) => {
    const add = toCounterCall(call);
    return add?.kind === "add" ? [{ ...call, amount: add.amount }] : [];
  });
  const sumStarted = createPrefixSums(
    adds.map(({ invoked, amount }) => ({ time: invoked, amount })),
  );
  const sumCompleted = createPrefixSums(
    adds.flatMap(({ outcome, returned, amount }) =>
      outcome === "ok" ? { time: returned, amount } : [],
    ),
  );
  for (const { call, sum } of reads) {
    const required = sumCompleted((time) => time < call.invoked);
    const possible = sumStarted((time) => time <= call.returned);
    const min = required.increments + possible.decrements;
    const max = required.decrements + possible.increments;
    if (sum >= min && sum <= max) continue;
    const explanation = `a read returned ${sum}, but the adds until then allow only ${min} to ${max}`;
    return { because: explanation, operations: [describeStoredCall(call)] };
  }
  return undefined;
}

/** Returns a function that sums the adds up to some time. */
function createPrefixSums(adds: readonly TimedAdd[]) {
  const sorted = adds.toSorted((one, two) => one.time - two.time);
  const sums: Sums[] = [{ increments: 0, decrements: 0 }];
  for (const { amount } of sorted) {
    const { increments, decrements } = sums.at(-1)!;
    sums.push({
      increments: increments + Math.max(0, amount),
      decrements: decrements + Math.min(0, amount),
    });
  }
  return (isEarly: (time: number) => boolean) => {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isEarly(sorted[middle]!.time)) low = middle + 1;
      else high = middle;
    }
    return sums[low]!;
  };
}
