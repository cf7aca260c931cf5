/** Decides which scenarios of an overview its page can run again. */

import { hasTargets } from "../../../properties/results/capacity-result.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { labLimits } from "../../../reports/browser/lab-protocol.ts";
import { splitSystemSuffix } from "../../catalog/system-suffix.ts";
import { readMetricNames } from "../../options/metric-names.ts";
import type { RerunSource } from "./overview-rerun.ts";
import type { RunRequest } from "./run-request.ts";

/**
 * Returns undefined if the run has no controls, or if the page could not repeat it exactly.
 *
 * @param text the scenario's file, if it has one
 */
export function createRerunSource(
  request: RunRequest,
  result: RunResult,
  text: string | undefined,
): RerunSource | undefined {
  if (text === undefined || !canRerun(request, result)) return undefined;
  const { scenario, parameters, flags } = request;
  const { name, topic, figures, file } = scenario;
  const { "–": metrics = [], ...claims } = figures ?? {};
  return {
    parameters,
    file: file?.content ?? { name, text, tables: [] },
    catalog: topic && { topic, claims, metrics },
    metrics: readMetricNames(flags.metrics, result),
  };
}

/** Any other setting or option could hide the effect of a control, or add to the result. */
function canRerun({ parameters, flags, prices, targets }: RunRequest, result: RunResult): boolean {
  const { scenario, seed: _, fileTables: __, mode, changes, ...others } = parameters;
  const names = result.controls?.map(({ name }) => name) ?? [];
  const requests = result.cases.map((each) => each.measures.requests?.value ?? 0);
  return (
    names.length > 0 &&
    Object.keys(changes).every((name) => name === "bug" || names.includes(name)) &&
    Object.keys(others).length === 0 &&
    splitSystemSuffix(scenario).system === undefined &&
    mode === "fast" &&
    !(flags.baseline || flags.checkDeterminism || prices || hasTargets(targets)) &&
    requests.reduce((sum, count) => sum + count, 0) <= labLimits.requests
  );
}
