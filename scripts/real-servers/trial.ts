/** Applies a timeline of faults to a healthy cluster while a client inserts rows at a constant rate. */

import { loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { describeFault, getFaultEnd } from "../../sim/faults/schedule.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { type Cluster, type DatabaseClient, type LogEvent, roleTimeoutMs } from "./cluster.ts";
import { FaultInjector } from "./fault-injector.ts";
import { planFault } from "./fault-plan.ts";
import type { TrialResult } from "./measurements.ts";
import type { Host } from "./network.ts";
import type { TrialPlan } from "./plan.ts";
import { summarizeWrites, type Write } from "./write-summary.ts";

/** Patroni's loop and the MongoDB driver's heartbeat have this period. Other timers divide it. */
const timerPeriodMs = 10_000;

const now = (): SimTime => Math.round(1_000 * performance.now()) as SimTime;

export async function runTrial(
  { machines, faults, writesPerSecond, durationMs }: TrialPlan,
  cluster: Cluster,
  hosts: readonly Host[],
  log: LogEvent,
): Promise<TrialResult> {
  const client = await cluster.connect();
  let roles = await cluster.waitUntilHealthy();
  const [firstPrimary] = roles;
  if (firstPrimary !== machines.find(({ kind }) => kind === "database")!.name)
    throw new Error(`${firstPrimary} became the primary before the first fault`);
  // Like the seed in the model, this gives the faults a random phase.
  await sleep(timerPeriodMs * Math.random());
  const start = now();
  const waitUntil = (time: number): Promise<void> =>
    sleep(Math.max(0, (start + Math.min(time, 1_000 * durationMs) - now()) / 1_000));
  const pending: Promise<Write>[] = [];
  const workload = setInterval(
    () => pending.push(insert(client, pending.length, log)),
    1_000 / writesPerSecond,
  );
  const injector = new FaultInjector(hosts, cluster.servers);
  const timeline = faults.map(async (fault) => {
    await waitUntil(fault.from - 1_000 * roleTimeoutMs);
    const found = await cluster.findRoles();
    roles = [...new Set([...found, ...roles])];
    await waitUntil(fault.from);
    log(`fault starts: ${describeFault(fault)}; roles: ${roles.join(" ")}`);
    const plan = planFault(fault, machines, roles, (problem) => {
      throw new Error(problem);
    });
    await injector.apply(plan, waitUntil(getFaultEnd(fault)), roles[0]!);
    log(`fault ends: ${describeFault(fault)}`);
  });
  await Promise.all([
    waitUntil(1_000 * durationMs).then(() => clearInterval(workload)),
    ...timeline,
  ]);
  const loadAverage = loadavg()[0]!;
  const writes = await Promise.all(pending);
  const [lastPrimary] = await cluster.waitUntilHealthy();
  const storedIds = new Set(await client.readIds());
  await client.close();
  const faultAt = (start + Math.min(...faults.map(({ from }) => from))) as SimTime;
  return {
    ...summarizeWrites(writes, storedIds, faultAt),
    hasNewPrimary: lastPrimary !== firstPrimary,
    loadAverage,
  };
}

async function insert(client: DatabaseClient, id: number, log: LogEvent): Promise<Write> {
  const invoked = now();
  const failure = await client.insert(id).catch(String);
  const completed = now();
  log(`write ${id} took ${(completed - invoked) / 1_000} ms: ${failure ?? "ok"}`);
  return { id, invoked, completed, isAcknowledged: failure === undefined };
}
