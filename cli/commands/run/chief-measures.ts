import type { CaseResult } from "../../../properties/result.ts";

type Measures = CaseResult["measures"];

/** What anybody asks of a table: was it there, how fast, and at what price? */
const usual: readonly string[] = [
  "longestOutage",
  "acknowledged",
  "lost",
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

/** First the figures that the scenario is about, then the usual ones; of both, those there are. */
export function chiefMeasures(measures: Measures, figures: readonly string[]): Measures {
  const names = [...new Set([...figures, ...usual])];
  return Object.fromEntries(
    names.flatMap((name) => {
      const measure = measures[name];
      return measure === undefined ? [] : [[name, measure] as const];
    }),
  );
}
