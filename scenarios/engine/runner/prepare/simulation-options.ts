/** Extracts the simulation options from an assembled case. */

import type { SimulationOptions } from "../../../../sim/kernel/simulation-options.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";

type SharedOption = "network" | "placements" | "faults" | "draws" | "labelsEachFault" | "isLeader";

export const toSimulationOptions = ({
  deployment,
  network,
  placements,
  faults,
  draws,
  labelsEachFault,
  isLeader,
}: Pick<SimulationOptions, SharedOption> & { readonly deployment: Deployment }): Pick<
  SimulationOptions,
  SharedOption | "machines" | "hostable"
> => ({
  machines: deployment.machines,
  network,
  placements,
  faults,
  draws,
  labelsEachFault,
  isLeader,
  hostable: deployment.hostable ?? [],
});
