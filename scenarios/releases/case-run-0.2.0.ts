import { drawInteger, oneIn, pick } from "../../properties/generators/draw.ts";
import { getSystemTiming } from "../../properties/system-checks.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { drawNetwork } from "../engine/fuzz/draw-network.ts";
import type { FuzzRun } from "../engine/fuzz/fuzz-scenario.ts";
import type { Case, Scenario } from "../engine/scenario.ts";

/**
 * Draws the network and the keys of a user's case as version 0.2.0 did. A shrunk scenario has its own
 * requests and faults, so their draws are made and discarded.
 */
export function drawCaseRun(
  random: RandomStream,
  template: Pick<Scenario, "workload" | "tenants" | "client" | "swarm"> & {
    readonly topology: Pick<Scenario["topology"], "zones">;
  },
  { system, client, workload = template.workload, tenants = template.tenants ?? [] }: Case,
): Omit<FuzzRun, "system"> {
  const duration = (getSystemTiming(system).failover * drawInteger(random, 2, 8)) as Duration;
  random.below(3); // The number of requests.
  const compression = pick(random, [1, 10, 50, 200]);
  const mayRestart = template.swarm?.kinds?.includes("restart") !== false && oneIn(random, 3);
  for (let burst = 0; mayRestart && compression > 1 && burst < 20; burst += 1) {
    if (oneIn(random, 3)) continue;
    // The time and the machine of a restart.
    random.below(Math.ceil(Math.floor(duration / 20) / compression));
    pick(random, system.deploy({ zones: template.topology.zones, clients: 1 }).machines);
  }
  return {
    topology: { ...template.topology, ...drawNetwork(random) },
    ...(workload && { workload: drawKeys(random, workload) }),
    tenants: tenants.map(({ from: _from, until: _until, rates: _rates, ...tenant }) => ({
      ...tenant,
      workload: drawKeys(random, tenant.workload),
    })),
    client: { ...template.client, ...client },
    duration,
  };
}

/** The keys determine which items exist at the start. */
function drawKeys(random: RandomStream, workload: Workload): Workload {
  if (isRecorded(workload)) return workload;
  for (const weight of Object.values(workload.mix)) if (weight > 0) random.below(3);
  if (workload.transactions !== undefined || workload.batch !== undefined) return workload;
  const keys = oneIn(random, 4) ? 24 : drawInteger(random, 2, 4);
  return { ...workload, keys: uniformKeys({ keys }) };
}
