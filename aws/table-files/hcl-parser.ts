/**
 * A synchronous interface to the HCL parser. The parser is asynchronous WebAssembly that sets
 * global variables, so it runs in a worker thread, which starts on first use.
 */

import { createRequire } from "node:module";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { InputError, type JsonObject } from "../../scenarios/inputs/parsing.ts";
import type { HclExpression, HclParser } from "../../scenarios/inputs/tables/hcl-expression.ts";

/** The main thread is blocked and receives no events, so the worker reports its own failures. */
const workerSource = `
const { port, done, library } = require("node:worker_threads").workerData;
function reply(message) {
  port.postMessage(message);
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
}
process.on("uncaughtException", (error) => reply({ failure: String(error?.message) }));
process.on("exit", (code) => reply({ failure: "it exited with code " + code }));
port.on("message", async ([method, name, text]) => {
  try {
    reply({ result: await require(library)[method](name, text) });
  } catch (error) {
    // The parser reports invalid syntax with a plain Error.
    const isSyntax = error.name === "Error" && error.code === undefined;
    reply({ [isSyntax ? "error" : "failure"]: error.message });
  }
});
reply({});`;

/** A worker that cannot start, or that runs out of heap, cannot report it. */
const startTimeoutSeconds = 10;
const callTimeoutSeconds = 60;

function startWorker() {
  const { port1, port2 } = new MessageChannel();
  const done = new Int32Array(new SharedArrayBuffer(4));
  const library = createRequire(import.meta.url).resolve("@cdktn/hcl2json");
  try {
    const thread = new Worker(workerSource, {
      eval: true,
      execArgv: [],
      workerData: { port: port2, done, library },
      transferList: [port2],
    });
    thread.on("error", () => {}).unref();
    return { thread, port: port1, done };
  } catch (error) {
    return fail((error as Error).message);
  }
}

let worker: ReturnType<typeof startWorker> | undefined;

function fail(cause: string): never {
  void worker?.thread.terminate();
  worker = undefined;
  const memory = /memory/i.test(cause)
    ? "raise the limit on virtual memory (ulimit -v), set NODE_OPTIONS=--disable-wasm-trap-handler, or "
    : "";
  throw new InputError(
    `the HCL parser failed (${cause}): ${memory}pass the output of \`terraform show -json PLAN\``,
  );
}

function receiveReply(timeoutSeconds: number): unknown {
  const { port, done } = worker!;
  // The notification of the previous call can arrive late, so the flag decides.
  while (Atomics.exchange(done, 0, 0) === 0) {
    if (Atomics.wait(done, 0, 0, timeoutSeconds * 1_000) === "timed-out")
      fail(`no response within ${timeoutSeconds} s`);
  }
  const { result, error, failure } = receiveMessageOnPort(port)!.message;
  if (failure !== undefined) fail(failure);
  if (error !== undefined) throw new Error(error);
  return result;
}

function callParser(method: string, name: string, text: string): unknown {
  if (worker === undefined) {
    worker = startWorker();
    receiveReply(startTimeoutSeconds);
  }
  worker.port.postMessage([method, name, text]);
  return receiveReply(callTimeoutSeconds);
}

export const hclParser: HclParser = {
  parseFile: (name, text) => callParser("parse", name, text) as JsonObject,
  parseExpression(text) {
    const parsed = callParser("getExpressionAst", "expression", text) as HclExpression | null;
    if (parsed === null) throw new Error("the expression is empty");
    return parsed;
  },
};
