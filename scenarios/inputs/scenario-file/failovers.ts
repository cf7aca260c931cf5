/** Adds the metric `failovers`. A system's own count of elections includes the first one. */

import {
  type Recorder,
  type SystemChecks,
  type SystemUnderTest,
  underTest,
} from "../../../properties/system-checks.ts";
import type { AnyRole } from "../../../sim/kernel/role.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { boundedMetrics } from "./metrics.ts";

export function withFailoverCount(
  system: SystemUnderTest,
  zones: readonly Zone[],
): SystemUnderTest {
  if (!boundedMetrics.failovers!.systems!.includes(system.name)) return system;
  const { checks, driver } = system;
  const { placements, hostable = [] } = system.deploy({ zones, clients: 1 });
  const roles = [...new Set([...placements.map(({ role }) => role), ...hostable])];
  const recorders: SystemChecks["recorders"] = (loadEnds) => [
    ...(checks.recorders?.(loadEnds) ?? []),
    recordFailovers(checks, roles),
  ];
  return underTest(system, { ...checks, recorders }, driver);
}

/** Counts the times that another machine began to lead a replication group. */
function recordFailovers(checks: SystemChecks, roles: readonly AnyRole[]): Recorder {
  const leaders = new Map<string, { readonly machine: string; readonly epoch: number }>();
  const { member } = checks;
  let failovers = 0;
  return {
    observer: {
      onStep(step) {
        for (const role of roles) {
          const who = step.by(role)?.who;
          const status = who && checks.status?.(role, who.state);
          if (who === undefined || status?.state !== "serving" || !status.epoch) continue;
          const group = member?.role === role ? member.group(who.state) : "";
          const last = leaders.get(group);
          if (last !== undefined && status.epoch.number <= last.epoch) continue;
          if (last !== undefined && last.machine !== who.machine) failovers += 1;
          leaders.set(group, { machine: who.machine, epoch: status.epoch.number });
        }
      },
    },
    measures: () => ({ failovers: { value: failovers, unit: "count" } }),
  };
}
