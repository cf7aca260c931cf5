/** Generates docs/generated/checks.md from the checks that the modules of properties/ export. */

import { readdirSync, readFileSync } from "node:fs";
import { above } from "../properties/checks/figures/above.ts";
import { alike, timesThatOf, within } from "../properties/checks/figures/figures.ts";
import { atMost } from "../properties/checks/finals/at-most.ts";
import { answeredWithin } from "../properties/checks/histories/answered-within.ts";
import { causalReads, neverBackInTime } from "../properties/checks/histories/never-back-in-time.ts";
import { outageAtMost } from "../properties/checks/histories/outage-at-most.ts";
import { servedFrom } from "../properties/checks/histories/served-from.ts";
import { writesResume } from "../properties/checks/histories/writes-resume.ts";
import { logInvariants } from "../properties/checks/replicated-log/log-invariants.ts";
import type { Property } from "../properties/contracts/property.ts";
import { splitsAndRepairsFinish } from "../properties/systems/dynamodb/background-work.ts";
import {
  keepTheirReads,
  keepTheirWrites,
} from "../properties/systems/dynamodb/histories/sessions-across-regions.ts";
import { throttlingErrorsAreCorrect } from "../properties/systems/dynamodb/histories/throttling-errors-are-correct.ts";
import { metadataFleetRecovers } from "../properties/systems/metadata-2015/finals/metadata-fleet-recovers.ts";
import { metadataOverloadEnds } from "../properties/systems/metadata-2015/finals/metadata-overload-ends.ts";
import { metadataWorkIsConstant } from "../properties/systems/metadata-2015/finals/metadata-work-is-constant.ts";
import { servesRequests } from "../scenarios/scenario-file/expect/case-expectations.ts";
import {
  explainUnavailableCheck,
  listSystemsWithCheck,
} from "../scenarios/scenario-file/expect/unavailable-checks.ts";
import { listedSystems } from "../scenarios/systems/registry/databases.ts";
import { fillPageTemplate } from "../scripts/page-template.test-helper.ts";
import { ms, seconds } from "../sim/kernel/time.ts";

const withExamples = <Arguments extends unknown[]>(
  create: (...values: Arguments) => Property | readonly Property[],
  ...calls: NoInfer<Arguments>[]
): [unknown, readonly Property[]] => [create, calls.flatMap((values) => create(...values))];

const disruption = { from: seconds(5), until: seconds(7) };
const recovery = { disruption, within: seconds(20), until: seconds(60) };
const roaming = { name: "roaming", tenants: [] };
const staying = { name: "staying", tenants: [] };
const metric = "writeLatencyP99";
const unused = (): never => {
  throw new Error("the reference runs no check");
};

/** Instances of the checks that take parameters, keyed by the function that creates them. */
const examples = new Map([
  withExamples(answeredWithin, [ms(450)]),
  withExamples(outageAtMost, [ms(500)]),
  withExamples(servedFrom, [{ from: seconds(10), share: 0.95 }]),
  withExamples(writesResume, [{ after: seconds(5), within: seconds(4) }]),
  withExamples(neverBackInTime, ["strong"], ["eventual"], ["index"]),
  withExamples(causalReads, ["strong"], ["eventual"], ["index"]),
  withExamples(within, [metric, { atMost: 5 }, "A metric meets its limits.", ""]),
  withExamples(above, [metric, "readLatencyP99", "One metric exceeds another.", ""]),
  withExamples(alike, [metric, 1.1, "A metric is similar in all cases so far.", ""]),
  withExamples(timesThatOf, [
    "baseline",
    metric,
    { atMost: 2 },
    "The ratio of a metric to its value in another case meets its limits.",
    "",
  ]),
  withExamples(atMost, ["election-won", 2, "A coverage mark is reached at most this often."]),
  withExamples(throttlingErrorsAreCorrect, [{ exception: "ThrottlingException", within: ms(50) }]),
  withExamples(keepTheirReads, [roaming], [staying]),
  withExamples(keepTheirWrites, [roaming], [staying]),
  withExamples(splitsAndRepairsFinish, []),
  withExamples(metadataFleetRecovers, [recovery]),
  withExamples(metadataOverloadEnds, [recovery]),
  withExamples(metadataWorkIsConstant, [{ stretch: seconds(4), until: seconds(60) }]),
  withExamples(logInvariants, [
    {
      role: { name: "node", start: unused, handle: unused },
      term: unused,
      isLeader: unused,
      log: unused,
      commitIndex: unused,
      entryTerm: unused,
    },
  ]),
]);

/** Finds the checks in an export: a check, a function that creates checks, or guarantees. */
function findChecks(exported: unknown): readonly Property[] {
  if (Array.isArray(exported)) return exported.flatMap((each) => findChecks(each?.property));
  const check = exported as Property | undefined;
  return examples.get(exported) ?? (check?.kind && check.statement ? [check] : []);
}

/** Returns the checks of each file that declares any, keyed by its path in properties/. */
export async function importChecks(): Promise<ReadonlyMap<string, readonly Property[]>> {
  const root = new URL("../properties/", import.meta.url);
  const checks = new Map<string, readonly Property[]>([["checks/figures/", [servesRequests]]]);
  for (const path of readdirSync(root, { recursive: true, encoding: "utf8" }).sort()) {
    const file = path.replaceAll("\\", "/");
    if (!/^[^.]+\.ts$/.test(file)) continue;
    const url = new URL(file, root);
    const hasStatement = /^ +statement[:,](?! true)/m.test(readFileSync(url, "utf8"));
    if (!hasStatement && !/(invariants|finals|histories)\//.test(file)) continue;
    const found = Object.values(await import(url.href)).flatMap(findChecks);
    if (hasStatement || found.length > 0) checks.set(file, found);
  }
  return checks;
}

/** A check appears once, in the first section whose pattern matches a file that exports it. */
const sections: readonly (readonly [heading: string, files: RegExp])[] = [
  ["Any system", /^checks\/(histories|invariants)\//],
  ["Metrics and coverage marks", /^checks\/(figures|finals)\//],
  ["Any replicated log", /^checks\/replicated-log\//],
  ["DynamoDB", /^systems\/dynamodb\/(?!detailed-)/],
  ["DynamoDB, in fuzz runs only", /^systems\/dynamodb\//],
  ["Dynamo", /^systems\/dynamo\//],
  ["Cassandra", /^systems\/cassandra\//],
  ["MongoDB", /^systems\/mongodb\//],
  ["Relational database", /^systems\/relational\//],
  ["Other systems", /./],
];

const subjects = {
  invariant: "each event",
  history: "history",
  final: "final state",
  figure: "metrics",
  sometimes: "coverage marks",
};

function describeFileUsage(name: string): string {
  const systems = listSystemsWithCheck(name);
  if (systems.length === listedSystems.length) return "yes";
  return systems.join(", ") || `no; it ${explainUnavailableCheck(name)}`;
}

export function renderChecksPage(checks: ReadonlyMap<string, readonly Property[]>): string {
  const seen = new Set<string>();
  const tables = sections.map(([heading, files]) => {
    const rows = [...checks]
      .flatMap(([file, found]) => (files.test(file) ? found : []))
      .filter(({ name }) => seen.size < seen.add(name).size)
      .map(
        ({ name, label, kind, statement }) =>
          `| \`${name}\` | ${label} | ${subjects[kind]} | ${statement} | ${describeFileUsage(name)} |\n`,
      );
    return `\n## ${heading}\n\n| Name | Label | Examines | Requirement | In a file |\n| --- | --- | --- | --- | --- |\n${rows.sort().join("")}`;
  });
  return fillPageTemplate("checks", { tables: tables.join("") });
}
