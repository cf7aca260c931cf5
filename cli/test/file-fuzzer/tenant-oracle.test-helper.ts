import type { FileData } from "./file-data.test-helper.ts";
import type { CaseRun, FileRun } from "./file-run.test-helper.ts";
import {
  type Attempt,
  isServed,
  isThrottled,
  listRequests,
  selectWorkload,
} from "./recount.test-helper.ts";

/** Returns the lowest and highest value of each metric that the tenant's attempts allow. */
function recountTenant(attempts: readonly Attempt[], tenant: string) {
  const requests = listRequests(attempts.filter((it) => it.tenant === tenant));
  const count = (matches: (attempt: Attempt) => boolean) =>
    requests.filter((each) => each.some(matches)).length;
  const throttled = requests.filter((each) => !each.some(isServed) && isThrottled(each.at(-1)!));
  const waits = requests.map((each) => (each.at(-1)!.completed - each[0]!.invoked) / 1_000);
  const longestWait = Math.max(...waits.filter(Number.isFinite));
  const isExact = requests.flat().every((it) => it.error !== undefined || it.outcome === "ok");
  const hasTransactions = requests.some(([first]) => first!.kind === "transaction");
  return {
    requests: [requests.length, requests.length],
    requestsServed: [count((it) => isServed(it) && !it.neededHealing), count(isServed)].map(
      (served) => served / requests.length,
    ),
    requestsThrottled: [throttled.length, throttled.length],
    // The retries of an interactive transaction, and the attempts of a stopped client, have no such wait.
    longestWait: isExact && !hasTransactions ? [longestWait, longestWait] : [0, Infinity],
  };
}

/** @param limits the upper or lower limit on each prefixed metric */
function* checkTenants(
  {
    attempts,
    measures,
    properties,
    facts,
  }: Pick<CaseRun, "attempts" | "measures" | "properties" | "facts">,
  limits: Readonly<Record<string, { min?: number; max?: number }>>,
): Generator<string> {
  for (const tenant of new Set(selectWorkload(attempts).flatMap((it) => it.tenant ?? []))) {
    // The history has the ID of a Region, and the metrics have its name.
    const prefix = facts.tenants ? tenant : tenant.replaceAll("_", "-");
    for (const [metric, [low, high]] of Object.entries(recountTenant(attempts, tenant))) {
      const name = `${prefix}.${metric}`;
      const value = measures[name]?.value ?? 0;
      if (value < low! - 1e-9 || value > high! + 1e-9)
        yield `${name} is ${value}: the history has ${low} to ${high}`;
      const check = properties.find((it) => it.metric === name);
      if (check === undefined) continue;
      const { min = 0, max = Infinity } = limits[name]!;
      const isMet = low! >= min && high! <= max;
      const isMissed = high! < min || low! > max;
      const isExcused = facts.requests?.notSent || facts.overloads || facts.bursts;
      if (check.verdict === "unknown" ? !isExcused : check.verdict === "holds" ? isMissed : isMet)
        yield `the limit on ${name} is ${check.verdict}: the history has ${low} to ${high}`;
    }
  }
}

/** Adds limits to a file with the tenants or phases "first" and "second", and recounts them. */
export async function* checkTenantLimits(
  { runVariant }: Pick<FileRun, "runVariant">,
  file: FileData,
): AsyncGenerator<string, void, void> {
  const limits = { "first.requestsServed": { min: 0.99 }, "second.requests": { max: 40 } };
  const run = await runVariant({ ...file, expect: { metrics: limits } });
  if (!("cases" in run)) return yield `exit code ${run.code} with limits on tenants: ${run.err}`;
  for (const each of run.cases) {
    if (each.facts.tenants?.join() !== "first,second")
      yield `no row for each tenant (${each.name})`;
    // A run that stopped early checks no limit.
    if (!each.properties.some(({ metric }) => metric === "second.requests")) continue;
    for (const complaint of checkTenants(each, limits)) yield `${complaint} (${each.name})`;
  }
}
