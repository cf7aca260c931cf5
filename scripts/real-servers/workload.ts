/** Sends an open-loop workload to real servers, and records it as the simulator would. */

import type { Operation } from "../../sim/client/history.ts";
import type { Clock } from "./clock.ts";
import type { ClientRequest, Clients, LogEvent } from "./cluster.ts";
import type { WorkloadPlan } from "./plan.ts";

/** A trial has stalled if its clients send a smaller share of the planned requests. */
const minSentShare = 0.9;
/** It has also stalled if one request is later than this, because that would distort the outage. */
const maxDelayMs = 1_000;
/** A stall skips the requests that are this late, because a burst would change the workload. */
const skipDelayMs = 100;

const drawIndex = (count: number): number => Math.floor(count * Math.random());

/**
 * Sends requests from now on. Those before `start` are the warm-up, which has keys of its own.
 * The times of the result count from `start`.
 */
export async function runWorkload(
  { perSecond, isEvenlySpaced, writeShare, keys, clientZones }: WorkloadPlan,
  { start, durationMs }: { readonly start: number; readonly durationMs: number },
  clients: Clients,
  log: LogEvent,
  clock: Clock,
): Promise<readonly Operation[]> {
  const getTime = (): number => clock.now() - start;
  const drawGapMs = (): number =>
    ((isEvenlySpaced ? 1 : -Math.log(1 - Math.random())) * 1_000) / perSecond;
  const send = async (request: ClientRequest): Promise<Operation> => {
    const { client, kind, key, value } = request;
    const process = `client-${clientZones[client]}-${client + 1}`;
    const invoked = getTime();
    const { result, error, message } = await clients.send(request);
    const completed = getTime();
    const timing = `at ${(invoked / 1e6).toFixed(3)} s took ${(completed - invoked) / 1_000} ms`;
    log(`${process} ${kind} ${key} #${value} ${timing}: ${message ?? `ok ${result ?? ""}`}`);
    const argument = kind === "put" ? value : undefined;
    return {
      ...{ request: value, client, process, kind, key, argument, invoked, completed, error },
      attempt: 0,
      phase: "load",
      ...(error ? { outcome: "info" } : { outcome: "ok", result: argument ?? result }),
    } as Operation;
  };
  const pending: Promise<Operation>[] = [];
  let planned = 0;
  const firstMs = Math.min(0, getTime() / 1_000) + drawGapMs();
  for (let dueMs = firstMs; dueMs <= durationMs; dueMs += drawGapMs()) {
    planned += 1;
    if (dueMs > getTime() / 1_000) await clock.sleep(dueMs - getTime() / 1_000);
    const delayMs = getTime() / 1_000 - dueMs;
    if (delayMs > maxDelayMs) rejectStall(`a request was sent ${Math.round(delayMs)} ms late`);
    if (delayMs >= Math.max(skipDelayMs, 1_000 / perSecond)) continue;
    const kind = Math.random() < writeShare ? "put" : "get";
    const key = `${getTime() < 0 ? "warm-up" : "key"}-${drawIndex(keys)}`;
    pending.push(send({ client: drawIndex(clientZones.length), kind, key, value: planned }));
  }
  if (pending.length < minSentShare * planned)
    rejectStall(`the clients sent ${pending.length} of ${planned} requests`);
  const operations = await Promise.all(pending);
  if (operations.some(spoilsWarmUp))
    rejectStall("a request of the warm-up failed or took over 1 s");
  return operations.filter(({ key }) => key.startsWith("key-"));
}

/** Drivers and servers remember slow requests. The first ones are always slow in a new JVM. */
const spoilsWarmUp = ({ invoked, completed = invoked, error }: Operation): boolean =>
  completed < 0 && invoked > -10e6 && (error !== undefined || completed - invoked > 1e6);

function rejectStall(problem: string): never {
  throw new Error(`the machine stalled, and ${problem}. Use a less busy machine.`);
}
