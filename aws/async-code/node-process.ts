/** One start of a node: a fresh copy of the program, connected to its role's events and effects. */

import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { createUnsupportedError, isUnsupportedError } from "../../sim/kernel/assert.ts";
import type { Address, AnyMessage, Effects, Event } from "../../sim/kernel/role.ts";
import { type Duration, us } from "../../sim/kernel/time.ts";
import { avalanche } from "../../sim/kernel/trace/fingerprint.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { Get, Request, Response, Write } from "../../sim/parts/requests/operation.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { startTime } from "../clock/date.ts";
import { setStepRuntime, type VirtualRuntime } from "../clock/process-context.ts";
import { type CompiledProgram, hostName } from "./bundle.ts";
import { copyData } from "./copy-data.ts";
import { EventLoop, type StepFailure } from "./event-loop.ts";
import { type GlobalsHost, installGlobals } from "./globals.ts";
import type { ProgramHandlers, ProgramNode, ProgramSetup } from "./interface.ts";
import { DiskStore, type StorageRecord } from "./storage.ts";

/** A message between two programs. Any other message is a client's request. */
export interface Envelope extends AnyMessage {
  readonly body?: unknown;
}

type NodeEffects = Effects<Envelope, StorageRecord>;

const handlerNames = ["onMessage", "onRequest", "view"];

/**
 * When each request first arrived, on the monotonic clock. A real client sends a request over a
 * connection, so the copies that the network makes do not reach the program, even after a restart.
 */
const firstArrivals = new WeakMap<object, number>();

/** A longer chain of `setImmediate` callbacks is assumed to be endless. */
const maxImmediateDepth = 100_000;

export type LoadRules = Pick<GlobalsHost, "isDeferred" | "onMissingFile">;

export class NodeProcess implements VirtualRuntime {
  readonly loop = new EventLoop();
  /** Undefined until the program has started. */
  handlers: ProgramHandlers | undefined;
  /** The result of `view()` since the last step. */
  view: { readonly isStarting: false; readonly view: unknown } | undefined;
  /** The console output of the current step. */
  readonly printed: string[] = [];
  private readonly bundle: CompiledProgram;
  private readonly storage: DiskStore;
  /** The callbacks of pending timers. Free slots are reused, because a trace keeps every name. */
  private readonly timers: ((() => void) | undefined)[] = [];
  private readonly backlog: [from: Address, message: Envelope][] = [];
  private readonly requests = new WeakSet<object>();
  private readonly draws = [0, 0];
  /** The number of random values in this step. */
  private picks = 0;
  /** False while the modules are evaluated. */
  isLoaded = false;
  private immediateDelay = us(10);
  /** The number of `setImmediate` callbacks that led to this step. */
  private immediateDepth = 0;
  private at = 0;
  private monotonicAt = 0;
  private effects: NodeEffects | undefined;

  constructor(bundle: CompiledProgram, records: readonly StorageRecord[]) {
    this.bundle = bundle;
    this.storage = new DiskStore(records);
  }

  /** Without a `setup`, only evaluates the modules. */
  start(
    self: string,
    setup: ProgramSetup | undefined,
    at: number,
    effects: NodeEffects,
    { isDeferred, onMissingFile }: LoadRules,
  ): StepFailure | undefined {
    const { loop, bundle } = this;
    const { nodes = [], settings = {}, immediateDelay = this.immediateDelay } = setup ?? {};
    this.immediateDelay = immediateDelay;
    const node: ProgramNode = {
      self,
      ...copyData({ nodes, peers: nodes.filter((each) => each !== self), settings }, loop.realm),
      storage: this.storage.createInterface(loop, () => this.getEffects()),
      send: (to, message) => this.send(to, message, nodes),
    } as ProgramNode;
    const loaders = new Map();
    const require = installGlobals({
      loop,
      hostname: self,
      bundle,
      loaders,
      onMissingFile,
      isDeferred: (name) => !this.isLoaded && isDeferred(name),
      print: (text) => this.print(text),
      reject: (problem) => {
        // While it loads, a library may try a feature and do without it.
        if (!this.isLoaded) throw createUnsupportedError(problem);
        return this.reject(problem);
      },
    });
    const onLoad = (main: { default?: { default?: unknown } }): void => {
      this.isLoaded = true;
      if (setup) this.callMain(main.default?.default ?? main.default, node);
    };
    Object.defineProperty(loop.realm, hostName, {
      value: Object.assign(loop, { require, loaders, getMeta, onLoad }),
    });
    const evaluate = bundle.script.runInContext(loop.realm);
    return this.step(at, effects, () => evaluate(require));
  }

  handle(event: Event<Envelope, StorageRecord>, effects: NodeEffects): StepFailure | undefined {
    return this.step(event.at, effects, () => {
      if (event.kind === "message") return this.receive(event.from, event.message);
      if (event.kind !== "timer") return this.storage.onEvent(event);
      const slot = Number(event.timer.slice(timerPrefix.length));
      const callback = this.timers[slot];
      this.timers[slot] = undefined;
      callback?.();
    });
  }

  /** Runs `task` and everything that it makes ready. Without `effects`, it can only read. */
  private step(
    at: number,
    effects: NodeEffects | undefined,
    task: () => void,
  ): StepFailure | undefined {
    this.at = at;
    this.view = undefined;
    this.picks = 0;
    this.immediateDepth = 0;
    this.printed.length = 0;
    this.monotonicAt = effects?.monotonicTime?.() ?? this.monotonicAt;
    this.effects = effects;
    setStepRuntime(this);
    const failure = this.loop.run(task);
    setStepRuntime(undefined);
    this.effects = undefined;
    const isStuck =
      this.handlers === undefined && this.storage.isIdle && !this.timers.some(Boolean);
    if (failure === undefined && isStuck) {
      const text =
        "the program's function never returns its handlers, and it gets no message before that";
      return { kind: "unsupported", error: new RangeError(text) };
    }
    const cause = (failure?.error as Error | undefined)?.cause;
    return failure && (isUnsupportedError(failure.error) || isUnsupportedError(cause))
      ? { kind: "unsupported", error: failure.error }
      : failure;
  }

  /** Sets `view`, unless it is current. A bug in `view()` is an error in the test. */
  updateView(): StepFailure | undefined {
    if (this.view !== undefined) return undefined;
    const failure = this.step(this.at, undefined, () => {
      if (this.handlers?.view === undefined) this.reject("the program has no view() to read");
      this.view = { isStarting: false, view: this.handlers.view() };
    });
    return failure && { kind: "unsupported", error: failure.error };
  }

  now(): number {
    return startTime + this.at / 1_000;
  }

  monotonicNow(): number {
    return this.monotonicAt / 1_000;
  }

  /** A step expands at most two draws, because a shrunk run lists every draw and a UUID needs 16. */
  pick(count: number): number {
    const effects = this.getEffects();
    const { draws } = this;
    const index = this.picks++;
    if (index < 2) draws[index] = effects.pick(2 ** 32);
    const word = index < 2 ? draws[index]! : avalanche(avalanche(draws[0]! + index) ^ draws[1]!);
    return Math.floor(((word >>> 0) / 2 ** 32) * count);
  }

  after(milliseconds: number, callback: () => void): () => void {
    const freeSlot = this.timers.indexOf(undefined);
    const slot = freeSlot === -1 ? this.timers.length : freeSlot;
    const delay = Math.round(milliseconds * 1_000) as Duration;
    this.getEffects().setTimer(`${timerPrefix}${slot}`, delay, delay);
    this.timers[slot] = callback;
    return () => {
      if (this.timers[slot] !== callback) return;
      this.getEffects().cancelTimer(`${timerPrefix}${slot}`);
      this.timers[slot] = undefined;
    };
  }

  afterTurn(callback: () => void): () => void {
    const depth = this.immediateDepth + 1;
    if (depth > maxImmediateDepth)
      this.reject(
        "a chain of 100,000 setImmediate callbacks has not ended: to poll or to repeat work, use setTimeout",
      );
    return this.after(this.immediateDelay / 1_000, () => {
      this.immediateDepth = depth;
      callback();
    });
  }

  private callMain(main: unknown, node: ProgramNode): void {
    if (typeof main !== "function")
      this.reject("a program's default export must be a function, as in (node) => ({ onMessage })");
    this.loop.whenResolved(main(node), (handlers: ProgramHandlers) => {
      if (typeof handlers !== "object" || handlers === null)
        this.reject("a program's function must return an object with onMessage, onRequest or view");
      const isPlain = Object.getPrototypeOf(handlers) === this.loop.realm.Object.prototype;
      const unknown = isPlain && Object.keys(handlers).find((key) => !handlerNames.includes(key));
      if (unknown) this.reject(`unknown handler "${unknown}"${didYouMean(unknown, handlerNames)}`);
      this.handlers = handlers;
      for (const [from, message] of this.backlog.splice(0))
        this.loop.nextTick(() => this.receive(from, message));
    });
  }

  private receive(from: Address, message: Envelope): void {
    const { handlers, loop } = this;
    if (handlers === undefined) this.backlog.push([from, message]);
    else if (!("body" in message)) this.serve(handlers, from, message as Request);
    else if (handlers.onMessage) handlers.onMessage(from, copyData(message.body, loop.realm));
    else this.reject(`the program has no onMessage() for the message from ${from}`);
  }

  private serve(handlers: ProgramHandlers, client: Address, request: Request): void {
    // Check mode gives the first arrival to two processes.
    const firstArrival = firstArrivals.get(request) ?? this.monotonicAt;
    if (firstArrival !== this.monotonicAt || this.requests.has(request)) return;
    firstArrivals.set(request, firstArrival);
    this.requests.add(request);
    const { kind } = request;
    if (
      handlers.onRequest === undefined ||
      !(kind === "get" || kind === "put" || kind === "update" || kind === "delete")
    ) {
      const response = { kind: "rejected", request: request.request, reason: "unsupported" };
      this.getEffects().send(client, response);
      return;
    }
    this.loop.whenResolved(handlers.onRequest(copyData(request, this.loop.realm)), (result) => {
      const response = toResponse(request, result);
      if (typeof response === "string") this.reject(response);
      this.getEffects().send(client, response);
    });
  }

  private send(to: string, message: unknown, nodes: readonly string[]): void {
    if (!nodes.includes(to))
      throw new TypeError(`cannot send to ${JSON.stringify(to)}: expected ${nodes.join(", ")}`);
    const { kind, type } = (message ?? {}) as { kind?: unknown; type?: unknown };
    const name = [kind, type].find((each) => typeof each === "string" || typeof each === "number");
    this.getEffects().send(to as Address, {
      kind: `${name ?? "message"}`,
      body: copyData(message),
    });
  }

  private print(text: string): void {
    this.loop.spend("effect");
    for (const line of this.bundle.mapPositions(text).split("\n")) {
      this.printed.push(line);
      this.effects?.note({ kind: "console", text: line } as AnyMessage);
    }
  }

  private getEffects(): NodeEffects {
    this.loop.spend("effect");
    return this.effects ?? this.reject("view() must not send, store, set timers or use randomness");
  }

  private reject(problem: string): never {
    return this.loop.abort("unsupported", new RangeError(problem));
  }
}

const timerPrefix = "timeout-";

const getMeta = (filename: string) => ({
  filename,
  dirname: dirname(filename),
  url: pathToFileURL(filename).href,
});

/** Converts the result of `onRequest`. Returns a description of the problem if it is invalid. */
function toResponse(request: Get | Write, result: unknown): Response | string {
  const { kind, request: id } = request;
  const isObject = typeof result === "object" && result !== null && !Array.isArray(result);
  const [field = "value", ...otherFields] = isObject ? Object.keys(result) : [""];
  const content: unknown = isObject ? Reflect.get(result, field) : undefined;
  if (otherFields.length === 0) {
    if ((field === "rejected" || field === "failed") && typeof content === "string")
      return { kind: field, request: id, reason: content };
    const isValue = typeof content === "number" || typeof content === "string";
    // A get must say that there is no item, so that a forgotten value is not a lost write.
    const mayBeAbsent = kind === "get" ? isObject && "value" in result : kind !== "update";
    if (field === "value" && (isValue || (content === undefined && mayBeAbsent))) {
      const value = kind === "put" ? request.value : kind === "delete" ? undefined : content;
      return { kind: "done", request: id, value: value as Value | undefined };
    }
  }
  const expected = kind === "put" || kind === "delete" ? "{}" : "{ value } with a number or string";
  const absent = kind === "get" ? " (undefined if there is no item)" : "";
  return `onRequest returned ${inspect(result, { breakLength: Infinity })} for a ${kind}: expected ${expected}${absent}, { rejected: "reason" } or { failed: "reason" }`;
}
