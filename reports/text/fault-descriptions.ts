/** Reads a fault's wording, with fallbacks for results stored before version 0.3.0. */

import type { FaultBand } from "../../properties/results/run-result.ts";

export const getFaultFamily = ({ family }: FaultBand): string => family ?? "other";

/** Describes a fault and its target, for example "zone a was down". */
export const describeFaultBand = ({ summary, name, about: target }: FaultBand): string =>
  summary ?? `${name} ${target}`.trim();
