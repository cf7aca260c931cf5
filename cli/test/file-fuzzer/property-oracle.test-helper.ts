/** Runs the file as a property test, whose page and results must agree with an ordinary run. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parseHTML } from "linkedom";
import { everySeedHolds } from "../../../api/property-tests/property-tests.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { formatFile } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** A draw computes its metrics when they are first read, which must change none of its results. */
export async function* checkDeferredResult({
  file,
  seed,
}: FileRun): AsyncGenerator<string, void, void> {
  const scenario = await parseScenario(formatFile(file));
  const [ordinary, deferred] = [false, true].map((defersMetrics) => {
    const options = { seed, mode: "fast", record: false, defersMetrics } as const;
    return structuredClone(runScenario(scenario, options).recording.result);
  }) as [RunResult, RunResult];
  for (const key of Object.keys({ ...ordinary, ...deferred }) as (keyof RunResult)[])
    if (!isDeepStrictEqual(ordinary[key], deferred[key])) yield `other deferred result: ${key}`;
}

export async function* checkPropertyPage(run: FileRun): AsyncGenerator<string, void, void> {
  const { file, seed, result, reportPath } = run;
  const scenario = await parseScenario(formatFile(file));
  const page = join(dirname(reportPath), "property.html");
  const { warn } = console;
  console.warn = () => {};
  try {
    everySeedHolds(scenario, { seeds: [seed], shrinkBudget: 0, page });
  } catch (error) {
    if (!(error as Error).message.endsWith(page)) return yield `no page: ${error}`;
  } finally {
    console.warn = warn;
  }
  const { document } = parseHTML(readFileSync(page, "utf8"));
  const text = document.querySelector("#summary")!.textContent!;
  const [garbled] = /.{0,60}(NaN|undefined|Infinity|\[object).{0,20}/.exec(text) ?? [];
  if (garbled) yield `garbled: ${garbled}`;
  const checks = result.cases.flatMap(({ properties }) => properties);
  const hasFailure = checks.some((it) => it.expected === "holds" && it.verdict === "broken");
  if (hasFailure !== (document.querySelector(".result.broken") !== null))
    yield `other verdict: the run is ${result.verdict}, but the page says ${text.slice(0, 300)}`;
  for (const { limit } of checks.filter(({ expectation }) => expectation))
    if (limit && !text.includes(limit.range))
      yield `missing limit: ${limit.subject} ${limit.range}`;
}
