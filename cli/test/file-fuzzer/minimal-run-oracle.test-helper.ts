import { readFileSync } from "node:fs";
import { join } from "node:path";
import { toBaseUnit } from "../../../properties/metrics/metric-values.ts";
import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";

function readOutageMs({ measures: { longestOutage: outage } }: CaseResult): number {
  return outage ? toBaseUnit({ ...outage, value: outage.lower ?? outage.value }).value / 1_000 : 0;
}

/** Explaining a broken limit leaves the run as it is, and blames only faults that break the limit. */
export async function* checkMinimalRun({ file, cases, reportPath, rerun }: FileRun): Complaints {
  const max = Math.floor(Math.max(...cases.map(readOutageMs)) / 2);
  if (max === 0) return;
  const limited = { ...file, expect: { maxOutage: `${max}ms` } };
  const page = join(reportPath, "../limited.html");
  const { code, out, err } = await rerun("run", limited, "--json", "--report", page);
  if (code !== 1) return yield `exit code ${code}: half of the outage was the limit ${err}`;
  const result: RunResult = JSON.parse(out);
  if (result.cases.some(({ fingerprint }, at) => fingerprint !== cases[at]!.fingerprint))
    yield "another fingerprint: with a broken limit";
  const html = readFileSync(page, "utf8");
  const hasCause = html.includes("the same requests do not fail the check");
  if (html.includes('id="why"') !== hasCause) yield "no cause: the limit has a minimal run";
  if (!hasCause) return;
  const healthy = await rerun("run", limited, "--json", "--faults", "none");
  const { cases: healthyCases }: RunResult = JSON.parse(healthy.out);
  if (healthyCases.every((each) => readOutageMs(each) > max))
    yield `wrong cause: every case also has an outage of over ${max} ms without faults`;
}
