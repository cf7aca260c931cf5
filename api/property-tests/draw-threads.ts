/**
 * The worker threads of a synchronous search. A blocked thread cannot learn that a worker has died,
 * so the caller never waits: it runs later draws, and finally the late one itself.
 */

import { createRequire } from "node:module";
import type { MessagePort, Worker } from "node:worker_threads";
import {
  type DrawTask,
  type DrawThreads,
  type PrefetchedDraw,
  runDrawTask,
} from "../../scenarios/property-tests/draw-prefetch.ts";
import { claimTask, type DrawMessage, type DrawThreadData } from "./draw-queue.ts";

// Most tests start no thread, and need not load these modules.
const require = createRequire(import.meta.url);
const loadThreads = (): typeof import("node:worker_threads") => require("node:worker_threads");

export const countCores = (): number =>
  (require("node:os") as typeof import("node:os")).availableParallelism();

/** A worker's first draw takes as long as about ten others, because it compiles the simulator. */
const maxDrawsAhead = 32;

const entry = import.meta.url.endsWith(".ts") ? "./draw-queue.ts" : "./draw-queue.js";

/** Text works with every `--input-type` that the thread inherits, and a file does not. */
const workerCode = `Promise.all([import(${JSON.stringify(new URL(entry, import.meta.url).href)}), import("node:worker_threads")])
  .then(([{ serveDraws }, { workerData }]) => serveDraws(workerData));`;

function startWorker(next: Int32Array): { readonly worker: Worker; readonly port: MessagePort } {
  const { Worker, MessageChannel } = loadThreads();
  const { port1, port2 } = new MessageChannel();
  const workerData: DrawThreadData = { port: port2, next };
  const worker = new Worker(workerCode, { eval: true, workerData, transferList: [port2] });
  // The caller runs the draws of a worker that fails.
  worker.on("error", (error) => process.emitWarning(`quorate: a thread of jobs failed: ${error}`));
  worker.unref();
  return { worker, port: port1 };
}

/** The threads start with the first tasks. */
export function startThreads(count: number): DrawThreads {
  const next = new Int32Array(new SharedArrayBuffer(4));
  const results = new Map<number, PrefetchedDraw | undefined>();
  const threads: ReturnType<typeof startWorker>[] = [];
  let tasks: readonly DrawTask[] = [];
  const receive = (): void => {
    const { receiveMessageOnPort: read } = loadThreads();
    for (const { port } of threads)
      for (let received = read(port); received; received = read(port))
        results.set(...(received.message as DrawMessage));
  };
  return {
    add(added) {
      tasks = tasks.concat(added);
      try {
        while (threads.length < count) threads.push(startWorker(next));
        for (const { port } of threads) port.postMessage(added);
      } catch {
        // Threads are forbidden, or a draw cannot be copied, such as a proxy.
        this.stop();
      }
    },
    take(index) {
      for (let ahead = 0; ahead < maxDrawsAhead; ahead += 1) {
        receive();
        if (results.has(index)) break;
        const claimed = claimTask(next, tasks.length);
        if (claimed === undefined || claimed === index) break;
        results.set(claimed, runDrawTask(tasks[claimed]!));
      }
      const result = results.get(index);
      results.delete(index);
      return result;
    },
    stop() {
      for (const { worker, port } of threads) {
        void worker.terminate();
        port.close();
      }
    },
  };
}
