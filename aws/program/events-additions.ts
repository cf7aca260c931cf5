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

Object.assign(EventEmitter, { once, on, setMaxListeners() {} });
