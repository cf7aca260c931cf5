import type { CaseResult } from "../../../properties/result.ts";

type Measures = CaseResult["measures"];

/** The metrics that are shown by default: availability, latency and cost. */
const defaultMetricNames: readonly string[] = [
  "longestOutage",
  "acknowledged",
  "lost",
  "lostUpdates",
  "elections",
  "requestsServed",
  "itemsTooLarge",
  "keysTooLong",
  "transactionsTooLarge",
  "collectionsFull",
  "retries",
  "writeLatencyP50",
  "writeLatencyP99",
  "writeLatencyMax",
  "strongReadLatencyP50",
  "strongReadLatencyP99",
  "strongReadLatencyMax",
  "eventualReadLatencyP50",
  "eventualReadLatencyP99",
  "eventualReadLatencyMax",
  "onDemandCostPerMillion",
];

/**
 * Selects the scenario's key metrics followed by the default ones, skipping any that the run did
 * not measure.
 */
export function selectKeyMetrics(
  measures: Measures,
  scenarioMetricNames: readonly string[],
): Measures {
  const names = [...new Set([...scenarioMetricNames, ...defaultMetricNames])];
  return Object.fromEntries(
    names.flatMap((name) => {
      const measure = measures[name];
      return measure === undefined ? [] : [[name, measure] as const];
    }),
  );
}
