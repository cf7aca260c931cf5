import type { Consistency } from "../../parts/requests/operation.ts";
import { drawChance } from "./keys.ts";
import type { Reads } from "./workload.ts";

export function drawReadConsistency(reads: Reads, u32: () => number): Consistency {
  if (typeof reads === "string") return reads;
  return drawChance(reads.strong, u32) ? "strong" : "eventual";
}
