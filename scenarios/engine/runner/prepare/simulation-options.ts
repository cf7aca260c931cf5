/** Extracts the simulation options from an assembled case. */

import type { SimulationOptions } from "../../../../sim/kernel/simulation-options.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";

type SharedOption = "network" | "placements" | "faults" | "draws" | "isLeader";

export const toSimulationOptions = ({
  deployment,
  network,
  placements,
  faults,
  draws,
  isLeader,
  drawBudget,
}: Pick<SimulationOptions, SharedOption> & {
  readonly deployment: Deployment;
  readonly drawBudget?: number | undefined;
}): Pick<SimulationOptions, SharedOption | "machines" | "hostable" | "eventBudget"> => ({
  machines: deployment.machines,
  network,
  placements,
  faults,
  draws,
  isLeader,
  hostable: deployment.hostable ?? [],
  eventBudget: drawBudget,
});
