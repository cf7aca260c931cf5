import type { RunResult } from "../../../properties/results/run-result.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** Longer runs would cost more than several new files. */
const maxDuration = 60e6;

/** On a table that is too small, a limit that cannot last is unknown, and fails at the printed duration. */
export async function* checkOverload({
  file: { table, workload, tenants, phases, client },
  rerun,
}: Pick<FileRun, "file" | "rerun">): AsyncGenerator<string, void, void> {
  const { partitionKey, sortKey, indexes } = table ?? {};
  const { length: _, ...endless } = workload;
  const file = {
    systems: ["dynamodb"],
    table: { partitionKey, sortKey, indexes, wcu: 2, rcu: 2, start: "new" },
    ...{ workload: endless, tenants, phases, client },
    duration: "5s",
    expect: { metrics: { requestsThrottled: { max: 150 } } },
  };
  const first = await rerun("run", file, "--json", "--no-shrink");
  if (first.code !== 0 && first.code !== 2) return;
  const { cases, sentence, capacity } = JSON.parse(first.out) as RunResult;
  const isThrottling = cases[0]!.facts?.overloads?.some(({ throttledShare }) => throttledShare);
  if (isThrottling && first.code === 0) yield "exit code 0: with a limit that cannot last";
  const planned = await rerun("plan", file, "--json", "--no-report");
  const plan = planned.code === 0 ? JSON.parse(planned.out) : undefined;
  if (plan && !plan.unmodeled && plan.monthlyCost !== capacity?.monthlyCost)
    yield `the run costs ${capacity?.monthlyCost}, and its plan ${plan.monthlyCost}`;
  const duration = parseDuration(/A duration of (\S+) would/.exec(sentence)?.[1] ?? "");
  if (duration === undefined || duration > maxDuration) return;
  const longer = { ...file, duration: `${duration / 1e6}s` };
  const { code, out, err } = await rerun("run", longer, "--no-shrink", "--quiet");
  if (code !== 1) yield `exit code ${code}: with a duration of ${longer.duration} ${out}${err}`;
}
