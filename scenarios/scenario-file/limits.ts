import { minutes } from "../../sim/kernel/time.ts";

/** The limits of a scenario file. A larger run would take hours or exhaust memory. */
export const limits = {
  characters: 256 * 1_024,
  /** YAML aliases are counted after expansion. */
  values: 20_000,
  depth: 20,
  systems: 20,
  cases: 20,
  choices: 12,
  tenants: 20,
  shownMetrics: 12,
  zones: 20,
  nodes: 100,
  clients: 1_000,
  faults: 1_000,
  /** These two apply only to a run. A plan takes any rate. */
  duration: minutes(12 * 60),
  requests: 2_000_000,
  seeds: 1_000_000,
} as const;
