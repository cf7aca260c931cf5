/**
 * A synchronous interface to the HCL parser. The parser is asynchronous WebAssembly that sets
 * global variables, so it runs in a worker thread, which starts on first use.
 */

import { createRequire } from "node:module";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { InputError, type JsonObject } from "../../scenarios/inputs/parsing.ts";
import type { HclExpression, HclParser } from "../../scenarios/inputs/tables/hcl/hcl-expression.ts";

const replySource = `
const { Worker, workerData } = require("node:worker_threads");
const { port, supervisorPort, done, library } = workerData;
function reply(port, message) {
  port.postMessage(message);
  Atomics.add(done, 0, 1);
  Atomics.notify(done, 0);
}`;

const parserSource = `${replySource}
port.on("message", async ([method, name, text]) => {
  try {
    reply(port, { result: await require(library)[method](name, text) });
  } catch (error) {
    // The parser reports invalid syntax with a plain Error.
    const isSyntax = error.name === "Error" && error.code === undefined;
    reply(port, { [isSyntax ? "error" : "failure"]: error.message });
  }
});`;

/**
 * The main thread is blocked and receives no events, and a thread that runs out of heap cannot
 * report it. A second thread therefore reports the end of the parser, so a call needs no timeout.
 * The limits on the source text bound its work.
 */
const supervisorSource = `${replySource}
const fail = (error) => reply(supervisorPort, { failure: String(error?.message ?? error) });
process.on("uncaughtException", fail);
reply(supervisorPort, {});
const options = { eval: true, workerData: { port, done, library }, transferList: [port] };
new Worker(${JSON.stringify(parserSource)}, options)
  .on("error", fail)
  .on("exit", (code) => fail("it exited with code " + code));`;

function startWorker() {
  const [parser, supervisor] = [new MessageChannel(), new MessageChannel()];
  const done = new Int32Array(new SharedArrayBuffer(4));
  const library = createRequire(import.meta.url).resolve("@cdktn/hcl2json");
  try {
    const thread = new Worker(supervisorSource, {
      eval: true,
      execArgv: [],
      // The default reserves so much address space that `ulimit -v` could leave none for the parser.
      resourceLimits: { codeRangeSizeMb: 8 },
      workerData: { port: parser.port2, supervisorPort: supervisor.port2, done, library },
      transferList: [parser.port2, supervisor.port2],
    });
    thread.on("error", () => {}).unref();
    return { thread, port: parser.port1, supervisorPort: supervisor.port1, done };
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

/** Nothing reports that the supervisor cannot start, but the process is idle in that case. */
const maxIdleSeconds = 10;
/** Other threads can keep the process busy. */
const maxStartSeconds = 600;

/** A thread that is starting uses the CPU or loads pages, however slow the machine is. */
function measureActivity(): number {
  const { userCPUTime, systemCPUTime, majorPageFault } = process.resourceUsage();
  return (userCPUTime + systemCPUTime) / 1_000 + majorPageFault;
}

function waitForSupervisor(): void {
  let idleSeconds = 0;
  for (let seconds = 0; seconds < maxStartSeconds && idleSeconds < maxIdleSeconds; seconds += 1) {
    const before = measureActivity();
    if (Atomics.wait(worker!.done, 0, 0, 1_000) !== "timed-out") return;
    idleSeconds = measureActivity() - before < 1 ? idleSeconds + 1 : 0;
  }
  fail("its thread did not start");
}

function receiveReply(): unknown {
  const { port, supervisorPort, done } = worker!;
  const count = Atomics.load(done, 0);
  const reply = receiveMessageOnPort(supervisorPort) ?? receiveMessageOnPort(port);
  if (reply === undefined) {
    Atomics.wait(done, 0, count);
    return receiveReply();
  }
  const { result, error, failure } = reply.message;
  if (failure !== undefined) fail(failure);
  if (error !== undefined) throw new Error(error);
  return result;
}

function callParser(method: string, name: string, text: string): unknown {
  if (worker === undefined) {
    worker = startWorker();
    waitForSupervisor();
    receiveReply();
  }
  worker.port.postMessage([method, name, text]);
  return receiveReply();
}

export const hclParser: HclParser = {
  parseFile: (name, text) => callParser("parse", name, text) as JsonObject,
  parseExpression(text) {
    const parsed = callParser("getExpressionAst", "expression", text) as HclExpression | null;
    if (parsed === null) throw new Error("the expression is empty");
    return parsed;
  },
};
