/**
 * A V8 context with its own microtask queue. Evaluating any script in it drains that queue, so a
 * step of asynchronous code finishes before the kernel's synchronous handler returns.
 */

import { promiseHooks } from "node:v8";
import { constants, createContext, Script } from "node:vm";
import type { Realm } from "../clock/realm.ts";

/** Why a step failed. `unsupported` is a mistake in the test, and the others are bugs. */
export interface StepFailure {
  readonly kind: "uncaught exception" | "unhandled rejection" | "endless loop" | "unsupported";
  readonly error: unknown;
}

/** The loop iterations that one step may take. Other work counts as several. */
const stepBudget = 20_000_000;
const costs = { callback: 100, effect: 200 } as const;

const emptyScript = new Script("");

/**
 * A promise callback joins the queue of the context that compiled it, so these functions are text,
 * and `then` wraps a callback from outside, as in `catch(console.error)`.
 * Both `await` and `then` read a promise's constructor, which shows that the promise is handled.
 */
const preludeScript = new Script(`(handled, spend) => {
  const Native = Promise;
  const { then } = Native.prototype;
  const { resolve } = Native;
  let isHandling = true;
  const withoutHandling = (call) => {
    isHandling = false;
    try { return call(); } finally { isHandling = true; }
  };
  Object.defineProperty(Native.prototype, "constructor", {
    get() {
      spend();
      if (isHandling) handled.add(this);
      return Native;
    },
    set(value) {
      Object.defineProperty(this, "constructor", { value, writable: true, configurable: true });
    },
  });
  const { isPrototypeOf } = Object.prototype;
  const adopt = (call) =>
    typeof call !== "function" || isPrototypeOf.call(Function.prototype, call)
      ? call
      : (value) => call(value);
  Native.prototype.then = function (onValue, onError) {
    const next = then.call(this, adopt(onValue), adopt(onError));
    handled.add(this);
    return next;
  };
  Native.resolve = function (value) {
    return typeof value?.then === "function" && value instanceof Native
      ? withoutHandling(() => resolve.call(this, value))
      : resolve.call(this, value);
  };
  return {
    whenResolved: (value, call) => resolve.call(Native, value).then(call),
    whenRejected: (promise, call) =>
      handled.add(withoutHandling(() => then.call(promise, undefined, (error) => call(error)))),
  };
}`);

interface Prelude {
  whenResolved(value: unknown, call: (result: never) => void): void;
  whenRejected(promise: object, call: (error: unknown) => void): void;
}

let running: EventLoop | undefined;
let hasHook = false;

export class EventLoop {
  readonly realm: Realm;
  readonly Promise: PromiseConstructor;
  readonly whenResolved: Prelude["whenResolved"];
  /** The script's loops decrement this and call `stop` when it is negative. */
  budget = stepBudget;
  private failure: StepFailure | undefined;
  private readonly whenRejected: Prelude["whenRejected"];
  private readonly handled = new WeakSet<object>();
  /** The promises that settled in this step before they had a handler. */
  private readonly settled: object[] = [];
  private readonly rejected: { readonly promise: object; readonly error: unknown }[] = [];
  private lastChild: object | undefined;
  private readonly ticks: (() => void)[] = [];

  constructor() {
    // Node.js reports unhandled rejections only after the simulation, so they are tracked here.
    if (!hasHook) {
      promiseHooks.onInit((promise, parent) => running?.onInit(promise, parent));
      promiseHooks.onSettled((promise) => running?.onSettled(promise));
    }
    hasHook = true;
    const options = { microtaskMode: "afterEvaluate" } as const;
    this.realm = createContext(constants.DONT_CONTEXTIFY, options) as Realm;
    this.Promise = this.realm.Promise;
    const spend = () => this.spend("callback");
    const prelude: Prelude = preludeScript.runInContext(this.realm)(this.handled, spend);
    ({ whenResolved: this.whenResolved, whenRejected: this.whenRejected } = prelude);
  }

  /** Runs `task` and then all callbacks that are ready, in the order of Node.js. */
  run(task: () => void): StepFailure | undefined {
    running = this;
    this.budget = stepBudget;
    this.failure = undefined;
    // Node's own modules, such as EventTarget, also schedule ticks.
    const { nextTick } = process;
    process.nextTick = this.nextTick as typeof nextTick;
    try {
      this.call(task);
      do {
        while (this.ticks.length > 0 && this.failure === undefined)
          for (const tick of this.ticks.splice(0)) this.call(tick);
        emptyScript.runInContext(this.realm);
      } while (this.ticks.length > 0 && this.failure === undefined);
      this.findUnhandledRejections();
    } finally {
      running = undefined;
      process.nextTick = nextTick;
      this.ticks.length = 0;
    }
    return this.failure;
  }

  readonly nextTick = (callback: (...args: never[]) => void, ...args: unknown[]): void => {
    this.spend("callback");
    this.ticks.push(() => callback(...(args as never[])));
  };

  readonly queueMicrotask = (callback: () => void): void =>
    void this.whenResolved(undefined, () => this.call(callback));

  spend(work: keyof typeof costs): void {
    this.budget -= costs[work];
    if (this.budget < 0 && running === this) this.stop();
  }

  stop(): never {
    const text = "the code keeps running without waiting for a message, a timer or storage";
    return this.abort("endless loop", new Error(text));
  }

  /** Fails the step, even if the program catches the error. */
  abort(kind: StepFailure["kind"], error: unknown): never {
    this.failure ??= { kind, error };
    throw error;
  }

  private call(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.failure ??= { kind: "uncaught exception", error };
    }
  }

  /** `await` wraps a foreign thenable in a promise with a parent, and at once derives another. */
  private onInit(promise: object, parent: object | undefined): void {
    if (!(promise instanceof this.Promise)) {
      const text = "a program cannot wait for a promise of a Node.js module, which uses real time";
      this.failure ??= { kind: "unsupported", error: new RangeError(text) };
    }
    if (parent !== undefined && parent === this.lastChild) this.handled.add(parent);
    this.lastChild = parent && promise;
  }

  private onSettled(promise: object): void {
    this.budget -= costs.callback;
    if (promise instanceof this.Promise && !this.handled.has(promise)) this.settled.push(promise);
  }

  private findUnhandledRejections(): void {
    const unhandled = this.settled.splice(0).filter((promise) => !this.handled.has(promise));
    this.budget = stepBudget + costs.callback * 4 * unhandled.length;
    // A promise that follows another one is still pending, so it can be rejected in a later step.
    for (const promise of unhandled)
      this.whenRejected(promise, (error) => this.rejected.push({ promise, error }));
    if (unhandled.length > 0) emptyScript.runInContext(this.realm);
    for (const { promise, error } of this.rejected.splice(0))
      if (!this.handled.has(promise)) this.failure ??= { kind: "unhandled rejection", error };
  }
}
