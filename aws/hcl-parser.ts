/**
 * A synchronous interface to the HCL parser. The parser is asynchronous WebAssembly that sets
 * global variables, so it runs in a worker thread, which starts on first use.
 */

import { createRequire } from "node:module";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { JsonObject } from "../scenarios/inputs/parsing.ts";
import type { HclExpression, HclParser } from "../scenarios/inputs/tables/hcl-expression.ts";

const workerSource = `
const { port, done, library } = require("node:worker_threads").workerData;
port.on("message", async ([method, name, text]) => {
  try {
    port.postMessage({ result: await require(library)[method](name, text) });
  } catch (error) {
    port.postMessage({ error: error.message });
  }
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});`;

const timeoutMilliseconds = 60_000;

function startWorker() {
  const { port1, port2 } = new MessageChannel();
  const done = new Int32Array(new SharedArrayBuffer(4));
  const library = createRequire(import.meta.url).resolve("@cdktn/hcl2json");
  const thread = new Worker(workerSource, {
    eval: true,
    execArgv: [],
    workerData: { port: port2, done, library },
    transferList: [port2],
  });
  // A worker that crashes is reported as a timeout.
  thread.on("error", () => {}).unref();
  return { thread, port: port1, done };
}

let worker: ReturnType<typeof startWorker> | undefined;

function callParser(method: string, name: string, text: string): unknown {
  worker ??= startWorker();
  const { thread, port, done } = worker;
  Atomics.store(done, 0, 0);
  port.postMessage([method, name, text]);
  // The notification of the previous call can arrive late, so the flag decides.
  while (Atomics.load(done, 0) === 0) {
    if (Atomics.wait(done, 0, 0, timeoutMilliseconds) !== "timed-out") continue;
    worker = undefined;
    void thread.terminate();
    throw new Error("the HCL parser did not respond");
  }
  const { result, error } = receiveMessageOnPort(port)!.message;
  if (error !== undefined) throw new Error(error);
  return result;
}

/** Locals and referenced resources are evaluated repeatedly. */
const expressions = new Map<string, HclExpression>();

export const hclParser: HclParser = {
  parseFile(name, text) {
    expressions.clear();
    return callParser("parse", name, text) as JsonObject;
  },
  parseExpression(text) {
    const parsed =
      expressions.get(text) ??
      (callParser("getExpressionAst", "expression", text) as HclExpression | null);
    if (parsed === null) throw new Error("the expression is empty");
    expressions.set(text, parsed);
    return parsed;
  },
};
