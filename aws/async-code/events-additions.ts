/** Runs inside every node, and adds what the npm package `events` lacks of `node:events`. */

import EventEmitter from "node:events";

type Listener = (...args: unknown[]) => void;
type Source = EventEmitter | EventTarget;

interface Options {
  readonly signal?: AbortSignal;
  readonly close?: readonly string[];
}

function listen(source: Source, name: string, listener: Listener): () => void {
  if ("addEventListener" in source) source.addEventListener(name, listener);
  else source.on(name, listener);
  return () =>
    "addEventListener" in source
      ? source.removeEventListener(name, listener)
      : source.removeListener(name, listener);
}

/** Calls `onEvent` for each event and `onError` for an error or abort. Returns a function to stop. */
function subscribe(
  source: Source,
  name: string,
  { signal }: Options,
  onEvent: Listener,
  onError: Listener,
): () => void {
  const createAbortError = (): Error =>
    Object.assign(new Error("The operation was aborted", { cause: signal?.reason }), {
      name: "AbortError",
      code: "ABORT_ERR",
    });
  if (signal?.aborted) throw createAbortError();
  const removers = [listen(source, name, onEvent)];
  if (name !== "error" && "on" in source) removers.push(listen(source, "error", onError));
  if (signal) removers.push(listen(signal, "abort", () => onError(createAbortError())));
  return () => {
    for (const remove of removers) remove();
  };
}

const once = (source: Source, name: string, options: Options = {}): Promise<unknown[]> =>
  new Promise((resolve, reject) => {
    const stop: () => void = subscribe(
      source,
      name,
      options,
      (...args) => (stop(), resolve(args)),
      (error) => (stop(), reject(error)),
    );
  });

function on(source: Source, name: string, options: Options = {}): AsyncIterable<unknown[]> {
  const queue: unknown[][] = [];
  let end: { readonly error?: unknown } | undefined;
  let wake = (): void => {};
  const finish = (result: NonNullable<typeof end>): void => {
    end ??= result;
    for (const remove of removers) remove();
    wake();
  };
  const onEvent: Listener = (...args) => (queue.push(args), wake());
  const removers = [
    subscribe(source, name, options, onEvent, (error) => finish({ error })),
    ...(options.close ?? []).map((each) => listen(source, each, () => finish({}))),
  ];
  return (async function* () {
    try {
      while (queue.length > 0 || end === undefined) {
        if (queue.length > 0) yield queue.shift()!;
        else await new Promise<void>((resolve) => (wake = resolve));
      }
      if ("error" in end) throw end.error;
    } finally {
      finish({});
    }
  })();
}

const captureRejectionSymbol = Symbol.for("nodejs.rejection");
const errorMonitor = Symbol("events.errorMonitor");
const capturing = new WeakSet<EventEmitter>();
const { init: initPlain } = EventEmitter as unknown as { init: (this: EventEmitter) => void };
const { emit: emitPlain } = EventEmitter.prototype;

function init(this: EventEmitter, options?: { readonly captureRejections?: boolean }): void {
  initPlain.call(this);
  if (options?.captureRejections || EventEmitter.captureRejections) capturing.add(this);
}

EventEmitter.prototype.emit = function (this: EventEmitter, name: string, ...args: unknown[]) {
  if (name === "error") emitPlain.call(this, errorMonitor, ...args);
  const listeners = capturing.has(this) ? this.rawListeners(name) : [];
  for (const listener of listeners) {
    const result = Reflect.apply(listener, this, args) as Partial<Promise<unknown>> | undefined;
    if (typeof result?.then === "function")
      result.then(undefined, (error) => process.nextTick(emitRejection, this, error, name, args));
  }
  return listeners.length > 0 || emitPlain.call(this, name, ...args);
};

function emitRejection(emitter: EventEmitter, error: unknown, name: string, args: unknown[]): void {
  const handler: unknown = Reflect.get(emitter, captureRejectionSymbol);
  if (typeof handler === "function") return void handler.call(emitter, error, name, ...args);
  // A listener for errors that rejects must not be called again.
  capturing.delete(emitter);
  emitter.emit("error", error);
  capturing.add(emitter);
}

Object.assign(EventEmitter, {
  once,
  on,
  init,
  captureRejections: false,
  captureRejectionSymbol,
  errorMonitor,
  setMaxListeners() {},
});
