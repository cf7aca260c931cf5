/** Calls the simulator in a web worker, one request at a time. */

export type WorkerReply<Value> =
  { readonly value: Value; readonly error?: undefined } | { readonly error: string };

export interface WorkerClient<Request, Value, Progress = never> {
  /** Cancels the previous request, whose promise then resolves to undefined. */
  run(
    request: Request,
    onProgress?: (progress: Progress) => void,
  ): Promise<WorkerReply<Value> | undefined>;
  /** Starts the worker before its first request. */
  start(): void;
  cancel(): void;
}

let scriptUrl: string | undefined;

/**
 * The worker starts with the first request. A simulation cannot be interrupted, so canceling it
 * terminates the worker, and the next request starts a new one.
 *
 * @param kind the name of the worker's handler
 * @param script the worker's code, unless the page has it as text
 */
export function createWorkerClient<Request, Value, Progress = never>(
  kind: string,
  script?: Blob,
): WorkerClient<Request, Value, Progress> {
  let worker: Worker | undefined;
  let resolvePending: ((reply: WorkerReply<Value> | undefined) => void) | undefined;
  let reportProgress: ((progress: Progress) => void) | undefined;

  function settle(reply: WorkerReply<Value> | undefined): void {
    resolvePending?.(reply);
    resolvePending = undefined;
  }
  function terminate(reply?: WorkerReply<Value>): void {
    worker?.terminate();
    worker = undefined;
    settle(reply);
  }
  function start(): Worker {
    scriptUrl ??= URL.createObjectURL(
      new Blob([script ?? document.getElementById("simulator")!.textContent!], {
        type: "text/javascript",
      }),
    );
    const started = new Worker(scriptUrl);
    started.onmessage = ({ data }) => {
      if (started !== worker) return;
      if ("progress" in data) reportProgress?.(data.progress);
      else settle(data);
    };
    started.onerror = (event) => {
      event.preventDefault();
      if (started === worker)
        terminate({ error: `the simulator stopped: ${event.message ?? "it could not start"}` });
    };
    return started;
  }
  function cancel(): void {
    if (resolvePending !== undefined) terminate();
  }
  return {
    cancel,
    start: () => void (worker ??= start()),
    run(request, onProgress) {
      cancel();
      reportProgress = onProgress;
      return new Promise((resolve) => {
        resolvePending = resolve;
        worker ??= start();
        worker.postMessage({ kind, request });
      });
    },
  };
}
