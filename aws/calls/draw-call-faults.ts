/**
 * Generates the faults of one seed from the calls of a fault-free run. Because the faults are aimed
 * at calls, the time that a program spends asleep does not dilute them.
 */

import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import { type CallFault, type CallFaultEffect, callStages, type LagFault } from "./call-fault.ts";
import type { CallRecord } from "./call-record.ts";
import { accessesItems, countBatchItems, returnsPages, writesItems } from "./call-traits.ts";
import { drawPauseLength, listProgramWaits } from "./pause-lengths.ts";

export interface CallFaultOptions {
  /** "strict" adds behavior that DynamoDB allows but that is very rare. */
  readonly mode: "random" | "strict";
  /** The lengths of the timers that the program set, in milliseconds. */
  readonly timers?: readonly number[];
  /** The processes that can be paused and crashed. */
  readonly processes?: readonly string[];
  /** The program's clock at the start of the run, in Unix milliseconds, if it is simulated. */
  readonly began?: number;
  /** Leaves out lag, throttling and unprocessed items. */
  readonly calm?: boolean;
  /** Leaves out lag, because the user has chosen it. */
  readonly hasFixedLag?: boolean;
}

/** With at most two faults in a process, the third attempt of a call succeeds. */
const maxFaultsPerProcess = 2;
const maxFaults = 3;
const lagsMs = [100, 1_000, 2_000];

export const drawCallFaults = (
  seed: number,
  faultFreeCalls: readonly CallRecord[],
  options: CallFaultOptions,
): readonly (CallFault | LagFault)[] => planCallFaults(faultFreeCalls, options)(seed);

/** Analyzes the calls once, and returns a function that draws the faults of a seed. */
export function planCallFaults(
  faultFreeCalls: readonly CallRecord[],
  options: CallFaultOptions,
): (seed: number) => readonly (CallFault | LagFault)[] {
  const { mode, timers = [], began, calm = false, hasFixedLag = false } = options;
  // A retried CreateTable fails with ResourceInUseException, which hardly any test setup handles.
  const targets = mode === "strict" ? faultFreeCalls : faultFreeCalls.filter(accessesItems);
  const groups = groupSimilarCalls(targets);
  const clockAt = began === undefined ? undefined : ({ sentAt }: CallRecord) => began + sentAt;
  const waits = listProgramWaits(targets, timers, clockAt);
  return (seed) => {
    if (groups.length === 0) return [];
    const random = createStreams(seed)("call-faults");
    const hasLag = random.below(4) === 0 && !calm && !hasFixedLag;
    const lag: LagFault[] = hasLag ? [{ kind: "lag", ms: pick(random, lagsMs) }] : [];
    const faults: CallFault[] = [];
    // A fault gives a lagging replica time to catch up, so some seeds have none.
    const count = random.below(hasLag ? 2 : 10) === 0 ? 0 : 1 + random.below(maxFaults);
    for (let drawn = 0; drawn < count; drawn += 1) {
      const target = pick(random, pick(random, groups));
      const { process } = target;
      const earlier = faults.filter((fault) => fault.process === process);
      if (earlier.length === maxFaultsPerProcess) continue;
      // A second fault on the same call hits the next attempt, which is often the retry.
      const isTaken = earlier.some((fault) => fault.call === target.call);
      const call = target.call + (isTaken ? 1 : 0);
      faults.push({ ...drawEffect(random, target, waits, options), process, call });
    }
    return [...lag, ...faults];
  };
}

const pick = <Each>(random: RandomStream, all: readonly Each[]): Each =>
  all[random.below(all.length)]!;

/**
 * Groups calls that come from the same code and have the same outcome. Each group is equally likely
 * to be hit, so a polling loop does not draw the faults away from a single write.
 */
function groupSimilarCalls(calls: readonly CallRecord[]): readonly (readonly CallRecord[])[] {
  const groups = new Map<string, CallRecord[]>();
  for (const call of calls) {
    const input = (call.input ?? {}) as Readonly<Record<string, unknown>>;
    const { TableName, IndexName, UpdateExpression, ConditionExpression } = input;
    const request = [call.operation, TableName, IndexName, UpdateExpression, ConditionExpression];
    // The source line is left out, so that editing a file does not change the faults of a seed.
    const key = JSON.stringify([...request, call.response?.status]);
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(call);
  }
  return [...groups.values()];
}

function drawEffect(
  random: RandomStream,
  target: CallRecord,
  waits: readonly number[],
  { mode, processes = [], calm = false }: CallFaultOptions,
): CallFaultEffect {
  const isStrict = mode === "strict";
  const isWrite = writesItems(target);
  const isProcess = processes.includes(target.process);
  const batchSize = countBatchItems(target);
  const ms = drawPauseLength(random, waits);
  const at = pick(random, callStages);
  const timeoutMs = target.timeoutMs ?? Number.POSITIVE_INFINITY;
  // A request that arrives after its own retry can overwrite a later write. That is very rare.
  const delay = isStrict ? ms : Math.min(ms, Math.ceil(timeoutMs / 2));
  const choices: readonly (readonly [weight: number, effect: CallFaultEffect])[] = [
    [1, { kind: "lose-request" }],
    [isWrite ? 5 : 1, { kind: "lose-response" }],
    [isProcess ? 1 : 3, { kind: "delay-request", ms: delay }],
    [isProcess ? 1 : 3, { kind: "delay-response", ms: delay }],
    [isProcess ? 5 : 0, { kind: "pause-process", at, ms }],
    [isProcess ? 4 : 0, { kind: "crash-process", at, ms: pick(random, [1, 100, ms]) }],
    [calm ? 0 : 1, { kind: "throttle" }],
    [1, { kind: "server-error", applied: isWrite && random.below(2) === 0 }],
    [batchSize > 1 && !calm ? 10 : 0, { kind: "unprocessed", items: drawItems(random, batchSize) }],
    [isStrict && returnsPages(target) ? 10 : 0, { kind: "short-page", maxItems: random.below(3) }],
  ];
  return pick(
    random,
    choices.flatMap(([weight, effect]) => Array.from({ length: weight }, () => effect)),
  );
}

/** Selects some positions of a batch, but not all, because a successful batch makes progress. */
function drawItems(random: RandomStream, batchSize: number): readonly number[] {
  if (batchSize < 2) return [];
  const positions = Array.from({ length: batchSize }, (_, index) => index);
  const removed = 1 + random.below(batchSize - 1);
  for (let count = 0; count < removed; count += 1)
    positions.splice(random.below(positions.length), 1);
  return positions;
}
