/** Extracts the simulation options from an assembled case. */

import type { SimulationOptions } from "../../../sim/kernel/simulation-options.ts";
import type { Assembled } from "./assemble.ts";

export const toSimulationOptions = ({
  deployment,
  network,
  placements,
  faults,
  draws,
}: Assembled): Pick<
  SimulationOptions,
  "machines" | "network" | "placements" | "faults" | "hostable" | "draws"
> => ({
  machines: deployment.machines,
  network,
  placements,
  faults,
  draws,
  hostable: deployment.hostable ?? [],
});
