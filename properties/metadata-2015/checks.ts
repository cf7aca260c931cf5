import { capacityFigures } from "../metrics/capacity-figures.ts";
import type { SystemChecks } from "../system-checks.ts";
import * as pictures from "./pictures.ts";

/** What must hold of the membership service of 2015 beside what holds of any system: its scenario names it. */
export const metadata2015Checks: SystemChecks = {
  invariants: [],
  ...pictures,
  recorders: () => [{ measures: capacityFigures, isOfHistory: true }],
};
