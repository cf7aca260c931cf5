import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { toBaseUnit } from "../../../properties/metrics/metric-values.ts";
import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";

function readOutageMs({ measures: { longestOutage: outage } }: CaseResult): number {
  return outage ? toBaseUnit({ ...outage, value: outage.lower ?? outage.value }).value / 1_000 : 0;
}

/** A broken limit leaves the run as it is, and one outage of each case that exceeds it says so. */
export async function* checkBrokenLimit({ file, cases, reportPath, rerun }: FileRun): Complaints {
  const max = Math.floor(Math.max(...cases.map(readOutageMs)) / 2);
  if (max === 0) return;
  const limited = { ...file, expect: { maxOutage: `${max}ms` } };
  const page = join(reportPath, "../limited.html");
  const { code, out, err } = await rerun("run", limited, "--json", "--report", page);
  if (code !== 1) return yield `exit code ${code}: half of the outage was the limit ${err}`;
  const result: RunResult = JSON.parse(out);
  if (result.cases.some(({ fingerprint }, at) => fingerprint !== cases[at]!.fingerprint))
    yield "another fingerprint: with a broken limit";
  yield* checkBlamedIncidents(readFileSync(page, "utf8"), result.cases);
}

export function* checkBlamedIncidents(html: string, cases: readonly CaseResult[]) {
  const rows = [...parseHTML(html).document.querySelectorAll("li:has(.broken-limit)")];
  for (const [index, { properties, facts }] of cases.entries()) {
    const limit = properties.find(
      ({ metric, verdict }) => metric === "longestOutage" && verdict === "broken",
    );
    const outages = (facts.incidents ?? []).filter(
      ({ outage, scope }) => outage && scope.access === "write" && !scope.side,
    );
    const blamed = rows
      .filter((row) => row.getAttribute("data-case") === String(index + 1))
      .map((row) => outages.find(({ id }) => id === row.getAttribute("data-incident"))?.outage);
    // A pause that is too short to be an incident can still exceed the limit.
    const expected = limit && outages.length > 0 ? 1 : 0;
    if (blamed.length !== expected)
      yield `blamed incidents: ${blamed.length} instead of ${expected}`;
    else if (blamed.some((each) => !each || each.until - each.from <= limit!.compared!.atMost!))
      yield "wrong incident: it is no outage above the limit";
  }
}
