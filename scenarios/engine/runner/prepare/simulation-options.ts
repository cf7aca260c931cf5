/** Extracts the simulation options from an assembled case. */

import type { SimulationOptions } from "../../../../sim/kernel/simulation-options.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";

type AssembledParts = Pick<
  SimulationOptions,
  "network" | "placements" | "faults" | "draws" | "labelsEachFault"
> & {
  readonly deployment: Deployment;
};

export const toSimulationOptions = ({
  deployment,
  network,
  placements,
  faults,
  draws,
  labelsEachFault,
}: AssembledParts): Pick<
  SimulationOptions,
  "machines" | "network" | "placements" | "faults" | "hostable" | "draws" | "labelsEachFault"
> => ({
  machines: deployment.machines,
  network,
  placements,
  faults,
  draws,
  labelsEachFault,
  hostable: deployment.hostable ?? [],
});
