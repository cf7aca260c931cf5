/**
 * Keeps a simulated program off the real network, on new and reused connections. The patches act only on
 * code that belongs to a run. They are never removed, because that code can outlive its run.
 *
 * HTTP is blocked at the socket, not at `fetch` or `http.request`, so that mocks of those keep working.
 */

import { AsyncResource } from "node:async_hooks";
import childProcess, { ChildProcess } from "node:child_process";
import dgram from "node:dgram";
import { subscribe } from "node:diagnostics_channel";
import dns from "node:dns";
import http2 from "node:http2";
import { syncBuiltinESMExports } from "node:module";
import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import {
  currentProcessContext,
  enterProcessContext,
  type ProcessContext,
  runInProcessContext,
} from "./process-context.ts";

/** The first blocked operation and the number of blocked attempts, for each run. */
const blocked = new WeakMap<object, { readonly error: Error; attempts: number }>();
/** Later connection attempts hang instead of failing, which stops an unlimited retry loop. */
const maxAttempts = 100;
let isInstalled = false;

/** The first operation that was blocked in this run, even if the program caught the error. */
export const findBlockedOperation = (run: object): Error | undefined => blocked.get(run)?.error;

export function installNetworkBlock(): void {
  if (isInstalled) return;
  isInstalled = true;
  blockSockets();
  blockHttp2();
  blockQueuedFetches();
  forbid(dgram.Socket.prototype, "send", "send a datagram");
  forbid(ChildProcess.prototype, "spawn", "start another program");
  for (const name of ["spawnSync", "execSync", "execFileSync"]) {
    forbid(childProcess, name, "start another program");
  }
  for (const api of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype]) {
    for (const name of Object.getOwnPropertyNames(api)) {
      if (/^(lookup|resolve|reverse)/.test(name)) forbid(api, name, "send a DNS query");
    }
  }
  syncBuiltinESMExports();
}

function blockSockets(): void {
  intercept<Socket>(Socket.prototype, "connect", (context, socket) => {
    const error = recordAttempt(context, "open a network connection");
    // As in a real attempt, writes are buffered and the caller has time to add its listeners.
    Object.assign(socket, { connecting: true });
    if (blocked.get(context.run)!.attempts <= maxAttempts) {
      process.nextTick(() => process.nextTick(abort, socket, error));
    }
    neverConnected.add(socket);
    return socket;
  });
  blockWrites<Socket>(Socket.prototype, (socket) => {
    const { fd, _handle } = socket as { fd?: number; _handle?: object };
    // Standard output may be a socket. A mock socket has no handle.
    return fd === 1 || fd === 2 || !_handle || (neverConnected.has(socket) && socket.connecting);
  });
}

const neverConnected = new WeakSet<Socket>();

/**
 * HTTP/2 writes from native code, so it needs its own patches. Node does not export the HTTP/2
 * classes, so their prototypes are taken from a session that never connects.
 */
function blockHttp2(): void {
  const socket = Object.assign(new Socket(), { connecting: true });
  const session = http2.connect("http://localhost", { createConnection: () => socket });
  const stream = session.request().on("error", () => {});
  forbid(Object.getPrototypeOf(session), "request", "send an HTTP/2 request");
  blockWrites(Object.getPrototypeOf(stream));
  session.destroy();
  socket.destroy();
}

/**
 * Remembers which process created each `fetch` request, and blocks the request when it is sent.
 * `fetch` may write a request or reconnect for it from a callback of an older connection, which runs
 * outside the run's context.
 */
function blockQueuedFetches(): void {
  type FetchMessage = { readonly request: { readonly origin: unknown } };
  const senders = new WeakMap<object, ProcessContext>();
  const queued = new Set<FetchMessage["request"]>();
  const listQueued = (origin: unknown) => [...queued].filter((each) => each.origin === origin);
  subscribe("undici:request:create", (message) => {
    const { request } = message as FetchMessage;
    const context = currentProcessContext();
    if (context === undefined) {
      // A request can stay queued after its run, but must not keep this one from connecting.
      for (const each of listQueued(request.origin)) queued.delete(each);
      return;
    }
    senders.set(request, context);
    queued.add(request);
    recordAttempt(context, "send an HTTP request");
  });
  subscribe("undici:request:error", (message) => queued.delete((message as FetchMessage).request));
  subscribe("undici:client:beforeConnect", (message) => {
    const { protocol, host } = (message as { connectParams: URL }).connectParams;
    const [request] = listQueued(`${protocol}//${host}`);
    if (request && currentProcessContext() === undefined)
      enterProcessContext(senders.get(request)!);
  });
  subscribe("undici:client:sendHeaders", (message) => {
    const { request, socket } = message as { request: object; socket: Socket };
    const context = senders.get(request);
    if (context !== undefined)
      runInProcessContext(context, () =>
        abort(socket, recordAttempt(context, "send an HTTP request")),
      );
  });
}

function blockWrites<Stream extends Duplex>(
  prototype: Stream,
  isExempt?: (stream: Stream) => boolean,
): void {
  for (const name of ["write", "end"]) {
    intercept<Stream>(prototype, name, (context, stream, original) => {
      if (!isExempt?.(stream))
        abort(stream, recordAttempt(context, "write to a network connection"));
      // A destroyed stream sends nothing, and reports that to the callback.
      return original();
    });
  }
}

function abort(stream: Duplex, error: Error): void {
  if (stream.destroyed) return;
  // Event listeners are bound to the run's context, because a client may reconnect and resend on
  // "close", and that attempt must be blocked too.
  stream.emit = AsyncResource.bind(stream.emit.bind(stream));
  stream.on("error", () => {}).destroy(error);
}

function forbid(owner: object, method: string, action: string): void {
  intercept(owner, method, (context) => {
    throw recordAttempt(context, action);
  });
}

function intercept<Owner extends object>(
  owner: Owner,
  method: string,
  duringRun: (context: ProcessContext, self: Owner, original: () => unknown) => unknown,
): void {
  // A proxy keeps the properties that `util.promisify` reads.
  const patched = new Proxy(Reflect.get(owner, method) as () => unknown, {
    apply(target, self: Owner, args) {
      const context = currentProcessContext();
      const original = (): unknown => Reflect.apply(target, self, args);
      return context === undefined ? original() : duringRun(context, self, original);
    },
  });
  Reflect.set(owner, method, patched);
}

function recordAttempt({ run }: ProcessContext, action: string): Error {
  const error = new Error(
    `The program tried to ${action}, which is blocked in a simulated run. Nothing was sent. ` +
      "Load quorate/aws/register before any DynamoDB client is created, or use " +
      "new DynamoDBClient(simulatedDynamoDB()). Mock other services.",
  );
  const record = blocked.get(run) ?? { error, attempts: 0 };
  record.attempts += 1;
  blocked.set(run, record);
  return error;
}
