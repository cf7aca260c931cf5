import { capacityFigures } from "../metrics/capacity-figures.ts";
import type { SystemChecks } from "../system-checks.ts";
import { activePlanExists } from "./invariants/active-plan-exists.ts";
import { dnsMeasures } from "./measures.ts";
import * as pictures from "./pictures.ts";

/** What must hold of the DNS automation of 2025, and how its outage went. */
export const dns2025Checks: SystemChecks = {
  invariants: [activePlanExists],
  ...pictures,
  recorders: () => [
    { measures: capacityFigures, isOfHistory: true },
    { measures: ({ world }) => dnsMeasures(world) },
  ],
};
