/** Applies a timeline of faults to a healthy cluster while its clients send requests. */

import { loadavg } from "node:os";
import { describeFault, getFaultEnd } from "../../sim/faults/schedule.ts";
import type { Clock } from "./clock.ts";
import { type Cluster, type LogEvent, roleTimeoutMs } from "./cluster.ts";
import { FaultInjector } from "./fault-injector.ts";
import { planFault } from "./fault-plan.ts";
import type { Host } from "./network.ts";
import type { TrialPlan } from "./plan.ts";
import { RoleTracker } from "./role-tracker.ts";
import { findFirstFaultTime, type Summary, summarizeRequests, summarizeWrites } from "./summary.ts";
import { runWorkload } from "./workload.ts";

/** The period of Patroni's loop, the MongoDB driver's heartbeat and Cassandra's hint delivery. */
const timerPeriodMs = 10_000;

/** @throws if the trial must be discarded */
export async function runTrial(
  plan: TrialPlan,
  { servers, primary, connect, launchMs }: Cluster,
  hosts: readonly Host[],
  log: LogEvent,
  clock: Clock,
): Promise<Summary> {
  const { machines, faults, durationMs, warmUpMs, drainMs } = plan;
  const clients = await connect(plan);
  const firstRoles = (await primary?.waitUntilHealthy()) ?? [];
  const [firstPrimary] = firstRoles;
  if (primary && firstPrimary !== machines.find(({ kind }) => kind === "database")!.name)
    throw new Error(`${firstPrimary} became the primary before the first fault`);
  // Like the seed in the model, this gives the faults a random phase.
  await clock.sleep(timerPeriodMs * Math.random());
  const start = clock.now() + 1_000 * warmUpMs;
  const end = 1_000 * (durationMs + drainMs);
  const waitUntil = (time: number): Promise<void> =>
    clock.sleep(Math.max(0, (start + Math.min(time, end) - clock.now()) / 1_000));
  const workload = runWorkload(plan.workload, { start, durationMs }, clients, log, clock);
  const injector = new FaultInjector(hosts, servers, clock);
  const tracker = primary && new RoleTracker({ ...primary, servers }, firstRoles);
  const timeline = faults.map(async (fault) => {
    await waitUntil(fault.from - 1_000 * roleTimeoutMs);
    const trackedRoles = await tracker?.findRoles(fault);
    await waitUntil(fault.from);
    const roles = trackedRoles ?? injector.listLeaderlessRoles();
    log(`fault starts: ${describeFault(fault)}; roles: ${roles.join(" ")}`);
    const faultPlan = planFault(fault, machines, roles, (problem) => {
      throw new Error(problem);
    });
    const until = getFaultEnd(fault);
    const launch = launchMs ? waitUntil(until - 1_000 * launchMs) : undefined;
    await injector.apply(faultPlan, waitUntil(until), roles[0], launch);
    log(`fault ends: ${describeFault(fault)}`);
  });
  const [operations] = await Promise.all([workload, ...timeline]);
  await clients.close();
  const faultAt = findFirstFaultTime(faults);
  const summary = {
    sent: operations.length,
    ...summarizeRequests({ operations }, faultAt),
    loadAverage: loadavg()[0]!,
  };
  if (primary === undefined) return summary;
  const lastPrimary = await primary.waitForPrimary();
  log(`the last primary is ${lastPrimary}`);
  const storedIds = new Set(await primary.readWriteIds(lastPrimary));
  return { ...summarizeWrites(operations, storedIds, faultAt), ...summary };
}
