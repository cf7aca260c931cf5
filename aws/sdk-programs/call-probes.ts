/**
 * After a pass, tries a short page on each read and a cancellation on each transaction. Random seeds
 * inject neither, because many existing tests would fail. A probe therefore only yields a notice.
 */

import { asObject, asObjectArray } from "../../scenarios/inputs/parsing.ts";
import { type CallFault, type CallTarget, describeEffect } from "../calls/call-fault.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { isTransaction, listTableNames, returnsPages, usesPaging } from "../calls/call-traits.ts";
import { nameRead, toRequestKey } from "../calls/paging-coverage.ts";
import { escapeControls, truncate } from "../calls/value-text.ts";
import { describeError, type ProgramRun, TimeLimitError } from "./run-program.ts";

const maxProbes = 5;
const maxWrapperDepth = 6;
/** The time that a probe gets for its retries, in addition to twice the longest run. */
const retryAllowanceMs = 60_000;

/** Runs seed 0 as it would run with these faults in the `faults` option. */
type RunProbe = (faults: readonly CallFault[], atMost: number) => Promise<ProgramRun>;

export class CallProbes {
  private faultFreeRun: ProgramRun | undefined;
  private longestRunMs = 0;
  private readonly testedSites = new Set<string>();

  /** Records a run of the search, starting with the fault-free one. */
  add(run: ProgramRun): void {
    this.faultFreeRun ??= run;
    this.longestRunMs = Math.max(this.longestRunMs, run.length);
    const tested = run.calls.filter((call) => returnsPages(call) && usesPaging(call));
    for (const fault of run.appliedFaults) {
      if (fault.kind === "short-page" || fault.kind === "cancel-transaction")
        tested.push(findCall(run, fault)!);
    }
    for (const call of tested) this.testedSites.add(toSiteKey(call));
  }

  /** Lists the calls without probing them. A test that specifies its faults expects no cancellation. */
  describeSkipped(hasExactFaults: boolean): string[] {
    return this.listTargets()
      .filter((call) => returnsPages(call) || !hasExactFaults)
      .map((call) => describeUntested(call, "the option probes: true tries it"));
  }

  /** Returns a notice for each call that was mishandled or could not be probed. */
  async probe(runProbe: RunProbe): Promise<string[]> {
    const atMost = 2 * this.longestRunMs + retryAllowanceMs;
    const run = (...faults: CallFault[]) => runProbe(faults, atMost);
    let targets = this.listTargets();
    // Processes get their own machines only after the first run, so a race can have another winner.
    if (targets.length > 0 && this.faultFreeRun!.processes.length > 0) {
      const rerun = this.listTargets(await run());
      targets = [
        ...new Map([...targets, ...rerun].map((call) => [toSiteKey(call), call])).values(),
      ];
    }
    const notices: string[] = [];
    for (const target of targets.slice(0, maxProbes)) {
      const notice = await probeCall(target, run);
      if (notice !== undefined) notices.push(notice);
    }
    const reason = `only ${maxProbes} calls are probed; split the test, or run more seeds with strict faults`;
    return [...notices, ...targets.slice(maxProbes).map((call) => describeUntested(call, reason))];
  }

  /** Selects one call per untested site: its first transaction, or its largest read. */
  private listTargets({ calls } = this.faultFreeRun!): CallRecord[] {
    const targets = new Map<string, CallRecord>();
    for (const call of calls) {
      if (call.response?.status !== 200) continue;
      if (!isTransaction(call) && !(returnsPages(call) && countPageItems(call) > 0)) continue;
      const key = toSiteKey(call);
      if (this.testedSites.has(key)) continue;
      const other = targets.get(key);
      if (other === undefined || countPageItems(call) > countPageItems(other))
        targets.set(key, call);
    }
    // A short page omits nothing from a result of one item, so those reads come last.
    const rank = (call: CallRecord): number => Number(countPageItems(call) === 1);
    return [...targets.values()].sort((one, other) => rank(one) - rank(other));
  }
}

async function probeCall(
  target: CallRecord,
  runWith: (...faults: CallFault[]) => Promise<ProgramRun>,
): Promise<string | undefined> {
  const fault = createFault(target);
  const run = await runWith(fault);
  const call = run.appliedFaults.length === 0 ? undefined : findCall(run, fault);
  if (call === undefined || toSiteKey(call) !== toSiteKey(target))
    return describeUntested(target, "the program made different calls when it ran again");
  if (run.failure === undefined) return undefined;
  const { error } = run.failure;
  if (isTransaction(call) && carriesCancellation(error, call)) return undefined;
  // State that the program keeps between runs, such as a counter, can fail any extra run.
  if ((await runWith()).failure !== undefined)
    return describeUntested(target, "an extra run also failed without the fault");
  const replay = `the options { seeds: [0], faults: [${JSON.stringify(fault)}] }`;
  if (error instanceof TimeLimitError)
    return describeUntested(target, `the probe did not finish in time; replay it with ${replay}`);
  return [
    `notice: ${nameCall(call)} mishandles ${isTransaction(call) ? "a cancellation" : "a short page"}`,
    `  fault: ${describeEffect(fault)}`,
    `  error: ${truncate(describeError(error).replaceAll(/\s+/g, " ").trim(), 200)}`,
    `  replay: pass ${replay}`,
  ]
    .map(escapeControls)
    .join("\n");
}

function createFault(target: CallRecord): CallFault {
  const { process, call } = target;
  if (!isTransaction(target)) return { kind: "short-page", process, call, maxItems: 1 };
  // Code that looks for a failed condition reads the reason at the position of that condition.
  const conditional = listActions(target).findIndex((action) => action.ConditionExpression);
  const item = Math.max(0, conditional);
  // Unlike throttling, a conflict is also possible with `calm`.
  return { kind: "cancel-transaction", process, call, reason: "conflict", item };
}

/** Whether the error is the call's cancellation, or wraps it. */
function carriesCancellation(error: unknown, { response }: CallRecord): boolean {
  const { message, Message = message } = asObject(response?.body);
  if (typeof Message !== "string") return false;
  let values = [error];
  // Libraries keep the original error in different places, such as `cause` or `context.err`.
  for (let depth = 0; depth <= maxWrapperDepth; depth += 1) {
    // A wrapper may keep only the message. Its reason codes distinguish it from a failed condition.
    if (values.some((each) => typeof each === "string" && each.includes(Message))) return true;
    values = [...new Set(values)].flatMap((each) =>
      typeof each === "object" && each !== null && !ArrayBuffer.isView(each)
        ? Object.values(Object.getOwnPropertyDescriptors(each)).map(({ value }) => value)
        : [],
    );
  }
  return false;
}

const findCall = ({ calls }: ProgramRun, target: CallTarget): CallRecord | undefined =>
  calls.find(({ process, call }) => process === target.process && call === target.call);

const listActions = ({ input }: CallRecord) =>
  asObjectArray(asObject(input).TransactItems).map((item) => asObject(Object.values(item)[0]));

function countPageItems({ response }: CallRecord): number {
  const { ScannedCount, Items, TableNames, Tags } = asObject(response?.body);
  const list = Items ?? TableNames ?? Tags;
  return Number(ScannedCount ?? (Array.isArray(list) ? list.length : 0));
}

/** One line of a shared helper can send the requests of several callers, so expressions count too. */
function toSiteKey(call: CallRecord): string {
  const requests = isTransaction(call)
    ? listActions(call).map((action) =>
        [action.TableName, action.ConditionExpression, action.UpdateExpression].join(),
      )
    : [toRequestKey(call)];
  return JSON.stringify([call.source, call.operation, ...new Set(requests)]);
}

function nameCall(call: CallRecord): string {
  const name = isTransaction(call)
    ? `${call.operation} ${[...new Set(listTableNames(call))].join(", ")}`
    : nameRead(call);
  return `${name} at ${call.source ?? `call ${call.call} of ${call.process}`}`;
}

const describeUntested = (call: CallRecord, reason: string): string =>
  escapeControls(
    `not tested: ${isTransaction(call) ? "cancellation" : "paging"} of ${nameCall(call)} (${reason})`,
  );
