/**
 * A synchronous interface to the HCL parser. The parser is asynchronous WebAssembly that sets
 * global variables, so it runs in a worker thread, which starts on first use.
 */

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { Worker } from "node:worker_threads";
import { InputError, type JsonObject } from "../../scenarios/inputs/parsing.ts";
import type { HclExpression, HclParser } from "../../scenarios/inputs/tables/hcl/hcl-expression.ts";
import type { HclReply, parseInWorker } from "./hcl-worker.ts";

/** A thread that runs out of heap cannot report it. */
const timeoutSeconds = 60;

let thread: Worker | undefined;
let parse: ReturnType<typeof startWorker> | undefined;

function startWorker() {
  // Most commands read no HCL, so the library is loaded on demand.
  const synckit: typeof import("synckit") = createRequire(import.meta.url)("synckit");
  const file = fileURLToPath(new URL("./hcl-worker.js", import.meta.url));
  // synckit hides its thread, whose unhandled error event would end the process after a timeout.
  const onThread = (message: unknown): void => {
    thread = (message as { worker: Worker }).worker.on("error", () => {});
  };
  subscribe("worker_threads", onThread);
  try {
    // `createSyncFn` would return the same thread again after a crash.
    return synckit.startWorkerThread<typeof parseInWorker>(file, {
      timeout: timeoutSeconds * 1_000,
    });
  } finally {
    unsubscribe("worker_threads", onThread);
  }
}

function callParser(...request: Parameters<typeof parseInWorker>): unknown {
  let reply: HclReply;
  try {
    parse ??= startWorker();
    reply = parse(...request);
  } catch (error) {
    void thread?.terminate();
    parse = undefined;
    throw new InputError(describeFailure((error as Error).message));
  }
  if ("syntaxError" in reply) throw new Error(reply.syntaxError);
  return reply.result;
}

function describeFailure(message: string): string {
  const cause = message.endsWith("timed-out")
    ? `no response in ${timeoutSeconds} s, probably for lack of memory`
    : message;
  const memory = /memory/i.test(cause) ? "raise the limit on virtual memory (ulimit -v), or " : "";
  return `the HCL parser failed (${cause}): ${memory}pass the output of \`terraform show -json PLAN\``;
}

export const hclParser: HclParser = {
  parseFile: (name, text) => callParser("parse", name, text) as JsonObject,
  parseExpression(text) {
    const parsed = callParser("getExpressionAst", "expression", text) as HclExpression | null;
    if (parsed === null) throw new Error("the expression is empty");
    return parsed;
  },
};
