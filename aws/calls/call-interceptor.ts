/** Numbers the API calls of each process, applies the faults aimed at them, and records them. */

import { getFaultEnd } from "../../sim/faults/schedule.ts";
import { toMs, us } from "../../sim/kernel/time.ts";
import { ApiError, internalError } from "../operations/api-error.ts";
import type { ApiResponse } from "../operations/call.ts";
import type { PartialResults } from "../operations/context.ts";
import { type BackgroundEffect, isBackgroundEffect } from "./background-fault.ts";
import {
  type CallFault,
  type CallStage,
  describeEffect,
  describeOrder,
  isCallFault,
  isTimedFault,
  type ProgramFault,
  type ResponseOrder,
} from "./call-fault.ts";
import type { CallOrigin, CallRecord } from "./call-record.ts";
import {
  countBatchItems,
  countStatements,
  countTransactionItems,
  getRequestToken,
  returnsPages,
  writesItems,
} from "./call-traits.ts";
import {
  type CallHistory,
  cancelTransaction,
  changesTags,
  failStatements,
  follows,
  rejections,
} from "./rejections.ts";
import { createReverse, type Reverse, reorderPages, reorderResponse } from "./reorder.ts";
import { formatAddress, type RequestAddress, RequestCounter } from "./request-counter.ts";

/** The process that makes a call. All times are simulated milliseconds. */
export interface CallingProcess {
  readonly name: string;
  elapsed(): number;
  /**
   * Executes the call against the Region.
   *
   * @param record the call's record, to whose notes `send` may add
   */
  send(
    operation: string,
    input: unknown,
    partialResults: PartialResults,
    record: OpenRecord,
  ): Promise<ApiResponse>;
  wait(milliseconds: number): Promise<void>;
  /** Stops the process, and resolves when it resumes. Absent if the process cannot be paused. */
  pause?(milliseconds: number): Promise<void>;
  /** Crashes the process and restarts it later. Absent if the process cannot be crashed. */
  crash?(milliseconds: number): void;
}

/** The timeout of an attempt whose client has not configured one. */
export const defaultTimeoutMs = 5_000;

/** The time that faults can add to a run. */
export const sumInjectedWaits = (faults: readonly ProgramFault[]): number =>
  faults.reduce((sum, fault) => {
    if (isTimedFault(fault)) return sum + toMs(us(getFaultEnd(fault) - fault.from));
    if (isBackgroundEffect(fault)) return sum;
    return sum + ("ms" in fault ? fault.ms : defaultTimeoutMs);
  }, 0);

export type OpenRecord = { -readonly [Field in keyof CallRecord]: CallRecord[Field] } & {
  readonly notes: string[];
};

type RequestFault = Exclude<CallFault, BackgroundEffect>;

interface IndexedFault {
  readonly fault: RequestFault;
  /** The position in the run's list of faults. */
  readonly index: number;
}

const toResponse = ({ status, body }: ApiError): ApiResponse => ({ status, body });
const serverError = toResponse(internalError());
const noResponse: ApiResponse = { ...serverError, isUnanswered: true };
const throttled = toResponse(
  new ApiError("ThrottlingException", "Rate of requests exceeds the allowed throughput."),
);
const never = (): Promise<never> => new Promise(() => {});

export class CallInterceptor {
  private readonly records: OpenRecord[] = [];
  private readonly injected: CallFault[] = [];
  private readonly counts = new Map<string, number>();
  /** A long suite has thousands of faults, so a call must not search them all. */
  private readonly faultsByTarget: ReadonlyMap<number | string, readonly IndexedFault[]>;
  private readonly hasStaleTags: boolean;
  /** Exists only if a fault selects its call by `request`. Such runs have a single process. */
  private readonly requests: RequestCounter | undefined;
  private readonly orders: readonly ResponseOrder[];
  private readonly keepsCalls: boolean;
  /** The last successful call of each process. */
  private readonly previousCalls = new Map<string, CallRecord>();
  private readonly tokens = new Set<unknown>();
  /** The tags before the last change by each process. */
  private readonly previousTags = new Map<string, ApiResponse>();

  /** @param faults lag, timed and background faults are left to the caller */
  constructor(faults: readonly ProgramFault[], { keepCalls = true } = {}) {
    const aimed = faults.filter(isCallFault).filter((fault) => !isBackgroundEffect(fault));
    this.faultsByTarget = Map.groupBy(
      aimed.map((fault, index) => ({ fault, index })),
      ({ fault }) => (fault.request === undefined ? fault.call : formatAddress(fault.request)),
    );
    this.hasStaleTags = aimed.some(({ kind }) => kind === "stale-tags");
    this.requests = aimed.some(({ request }) => request) ? new RequestCounter() : undefined;
    this.orders = faults.flatMap((fault) => (fault.kind === "reorder" ? [fault.of] : []));
    this.keepsCalls = keepCalls;
  }

  /** All attempts, in the order in which they were made. */
  get calls(): readonly CallRecord[] {
    return this.records;
  }

  /** The faults whose target call was made and could be affected by them. */
  get appliedFaults(): readonly CallFault[] {
    return this.injected;
  }

  /** Returns the number that the next attempt of the process will have. */
  getNextCall(process: string): number {
    return (this.counts.get(process) ?? 0) + 1;
  }

  async call(
    process: CallingProcess,
    operation: string,
    input: unknown,
    origin: CallOrigin = {},
  ): Promise<ApiResponse> {
    const { name } = process;
    const call = this.getNextCall(name);
    this.counts.set(name, call);
    const sentAt = process.elapsed();
    const target = { process: name, call };
    const record: OpenRecord = { ...origin, ...target, operation, input, sentAt, notes: [] };
    if (this.keepsCalls) this.records.push(record);
    const history = this.faultsByTarget.size === 0 ? undefined : this.updateHistory(record);
    const address = this.requests?.identify(record);
    const fault = this.listAimedFaults(call, address).find(
      (each) => each.process === name && canAffect(each, record, process, history!),
    );
    if (fault !== undefined) this.injected.push(fault.request ? { ...fault, call } : fault);
    const wrappedProcess = this.withStaleTags(withOrders(process, this.orders), fault);
    const response = await (fault === undefined
      ? wrappedProcess.send(operation, input, {}, record)
      : sendWithFault(wrappedProcess, record, fault));
    if (response.status === 200) this.previousCalls.set(name, record);
    record.completedAt = process.elapsed();
    record.response = response;
    if (fault && address) this.requests?.expectRetry(record, address);
    return response;
  }

  /** Reverses the selected orders in the items of a Lambda event. */
  reorderEvent(body: object, notes: string[]): object {
    const reverse = reverseWithNotes(this.orders, notes);
    return reorderResponse("GetRecords", { status: 200, body }, reverse).body;
  }

  /** Lists the faults that select a call by its number or its address, in their given order. */
  private listAimedFaults(call: number, address: RequestAddress | undefined): RequestFault[] {
    return (address === undefined ? [call] : [call, formatAddress(address)])
      .flatMap((target) => this.faultsByTarget.get(target) ?? [])
      .sort((one, other) => one.index - other.index)
      .map(({ fault }) => fault);
  }

  private updateHistory(record: CallRecord): CallHistory {
    const token = getRequestToken(record);
    const repeatsToken = this.tokens.has(token);
    if (token !== undefined) this.tokens.add(token);
    return { previous: this.previousCalls.get(record.process), repeatsToken };
  }

  private withStaleTags(process: CallingProcess, fault: CallFault | undefined): CallingProcess {
    if (!this.hasStaleTags) return process;
    const send: CallingProcess["send"] = async (operation, input, ...rest) => {
      if (fault?.kind === "stale-tags") return this.previousTags.get(process.name)!;
      if (changesTags.test(operation))
        this.previousTags.set(
          process.name,
          await process.send("ListTagsOfResource", input, ...rest),
        );
      return process.send(operation, input, ...rest);
    };
    return { ...process, send };
  }
}

const reverseWithNotes = (orders: readonly ResponseOrder[], notes: string[]): Reverse =>
  createReverse(orders, (order) => {
    if (!notes.includes(describeOrder(order))) notes.push(describeOrder(order));
  });

function withOrders(process: CallingProcess, orders: readonly ResponseOrder[]): CallingProcess {
  if (orders.length === 0) return process;
  const send: CallingProcess["send"] = async (operation, input, partialResults, record) => {
    // Lambda would treat a copy of the response as a lost result, and redeliver the event forever.
    if (operation === "Invoke") return process.send(operation, input, partialResults, record);
    const reverse = reverseWithNotes(orders, record.notes);
    const options: PartialResults = {
      wrapRegion: reorderPages(reverse),
      reorderKeys: (keys) => reverse("scan-items", keys),
      ...partialResults,
    };
    return reorderResponse(
      operation,
      await process.send(operation, input, options, record),
      reverse,
    );
  };
  return { ...process, send };
}

function canAffect(
  fault: CallFault,
  record: CallRecord,
  process: CallingProcess,
  history: CallHistory,
): boolean {
  if (fault.kind === "reject") return rejections[fault.error].isPossible(record, history);
  // A retry is never canceled, because an earlier attempt may have committed the transaction.
  if (fault.kind === "cancel-transaction")
    return fault.item < countTransactionItems(record) && !history.repeatsToken;
  if (fault.kind === "fail-statements")
    return (
      fault.items.some((index) => index < countStatements(record)) &&
      (fault.reason !== "conflict" || writesItems(record))
    );
  if (fault.kind === "stale-tags")
    return record.operation === "ListTagsOfResource" && follows(record, history, changesTags);
  if (fault.kind === "pause-process") return process.pause !== undefined;
  if (fault.kind === "crash-process") return process.crash !== undefined;
  if (fault.kind === "short-page") return returnsPages(record);
  if (fault.kind !== "unprocessed") return true;
  const count = countBatchItems(record);
  return count > 1 && fault.items.some((index) => index < count);
}

async function sendWithFault(
  process: CallingProcess,
  record: OpenRecord,
  fault: RequestFault,
): Promise<ApiResponse> {
  const { operation, input, notes, sentAt } = record;
  // Faults with `request` target an external command, and close its connection at once. Many
  // timeouts would put the server's clock far ahead of the command's, and TTL would delete early.
  const timeoutMs = record.timeoutMs ?? (fault.request ? 0 : defaultTimeoutMs);
  const send = (partialResults: PartialResults = {}) =>
    process.send(operation, input, partialResults, record);
  const timeOut = async (): Promise<ApiResponse> => {
    await process.wait(Math.max(0, sentAt + timeoutMs - process.elapsed()));
    return noResponse;
  };
  const noteIndex = notes.push(describeEffect(fault)) - 1;
  /** Sends a request whose response will not reach the program. */
  const sendAndLoseResponse = async (): Promise<ApiResponse> => {
    const response = await send();
    if (response.status === 200 && writesItems(record))
      notes[noteIndex] = `applied, but ${notes[noteIndex]}`;
    return response;
  };
  /** Without a configured timeout, the SDK for JavaScript waits for as long as it takes. */
  const withTimeout = (response: Promise<ApiResponse>, delay: number): Promise<ApiResponse> =>
    delay < (record.timeoutMs ?? Number.POSITIVE_INFINITY)
      ? response
      : Promise.race([response, timeOut()]);
  switch (fault.kind) {
    case "lose-request":
      return timeOut();
    case "lose-response":
      return sendAndLoseResponse().then(timeOut);
    case "delay-request":
      return withTimeout(
        process.wait(fault.ms).then(() => send()),
        fault.ms,
      );
    case "delay-response":
      return withTimeout(
        send().then((response) => process.wait(fault.ms).then(() => response)),
        fault.ms,
      );
    case "throttle":
      return process.wait(1).then(() => throttled);
    case "server-error":
      await (fault.applied ? send() : process.wait(1));
      return serverError;
    case "unprocessed":
      return send({ leaveUnprocessed: (index) => fault.items.includes(index) });
    case "fail-statements":
      return send({ wrapRegion: failStatements(fault) });
    case "cancel-transaction":
      return send({ wrapRegion: cancelTransaction(fault) });
    case "reject":
      return process.wait(1).then(() => toResponse(rejections[fault.error].create(record)));
    case "stale-tags":
      return send();
    case "short-page":
      return send({ maxPageItems: fault.maxItems });
    case "pause-process":
      return interruptAt(fault.at, send, () => process.pause!(fault.ms));
    case "crash-process":
      return interruptAt(
        fault.at,
        fault.at === "before-response" ? sendAndLoseResponse : send,
        () => {
          process.crash!(fault.ms);
          return never();
        },
      );
  }
}

async function interruptAt(
  stage: CallStage,
  send: () => Promise<ApiResponse>,
  interrupt: () => Promise<void>,
): Promise<ApiResponse> {
  if (stage === "before-request") await interrupt();
  const response = await send();
  if (stage === "before-response") await interrupt();
  // The program handles the response first, because simulated time stands still until it waits.
  if (stage === "after-response") void interrupt();
  return response;
}
