import { basename, dirname, join } from "node:path";
import { type Field, labelFirst } from "../../../reports/summary/layout.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { readClaimIds, type SelectedClaim } from "../../options/claim-ids.ts";
import { parseParallelism } from "../../options/jobs.ts";
import { parseSeedRange } from "../../options/seed.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { formatVersion, readVersion, readVersionFields } from "../../process/version.ts";
import { notePageInFolder } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  createPaint,
  getOutputWidth,
  type Paint,
  renderFields,
  renderVerdict,
} from "../../terminal/terminal.ts";
import {
  type ClaimResult,
  type ClaimsEvaluation,
  evaluateClaims,
  planClaims,
  selectClaimSeed,
} from "./claim-evaluation.ts";
import { renderClaimsTable } from "./claims-table.ts";
import type { RunFlags } from "./run-request.ts";

/** `quorate run --claims`: evaluates claims by running the scenarios that demonstrate them. */
export async function runClaims(
  io: Io,
  scenarios: readonly Scenario[],
  flags: RunFlags,
): Promise<ExitCode> {
  const selected = readClaimIds(flags.claims ?? []);
  const parallelism = parseParallelism(flags.jobs);
  const paint = createPaint(io.out, io, flags.color);
  const printsDetails = !flags.json && !flags.quiet;
  const plans = planClaims(io, selected, scenarios, flags);
  const folder = plans[0]?.folder;
  if (folder !== undefined)
    notePageInFolder(io, dirname(folder), join(basename(folder), "report.html"));
  if (printsDetails) io.out.write(renderHeader(io, selected, flags, paint));
  const evaluation = await evaluateClaims(io, selected, plans, parallelism);
  if (printsDetails) {
    if (evaluation.claims.length > 0) {
      io.out.write(renderClaimsTable(evaluation.claims, paint, getOutputWidth(io.out)));
    }
    io.out.write(renderSkippedClaims(evaluation));
  }
  io.out.write(flags.json ? formatJson(evaluation) : renderSummary(evaluation, flags, paint));
  return exitCode[evaluation.verdict];
}

const formatRange = ({ first, last }: SeedRange): string => `${first} to ${last}`;

function renderHeader(
  io: Io,
  selected: readonly SelectedClaim[],
  { seeds, set = [], ...flags }: RunFlags,
  paint: Paint,
): string {
  const seed = selectClaimSeed(io, flags.seed, "the first seed of each scenario");
  const lines: readonly Field[] = [
    ["claims", selected.map(({ id }) => id).join(", ")],
    seeds === undefined ? ["seed", seed] : ["seeds", formatRange(parseSeedRange(seeds))],
    ...labelFirst("settings", set),
  ];
  return `${paint.bold(formatVersion(readVersion()))}\n${renderFields(lines, getOutputWidth(io.out))}\n`;
}

function renderSkippedClaims({ leftOut }: ClaimsEvaluation): string {
  if (leftOut.length === 0) return "";
  const subjectAndVerb = leftOut.length === 1 ? "claim is" : "claims are";
  return `\n${leftOut.length} ${subjectAndVerb} skipped for lack of a scenario: ${leftOut.join(", ")}\n`;
}

function formatJson(evaluation: ClaimsEvaluation): string {
  const document = {
    tool: "quorate",
    ...readVersionFields(),
    verdict: evaluation.verdict,
    sentence: describeVerdict(evaluation),
    claims: evaluation.claims,
    leftOut: evaluation.leftOut,
  };
  return `${printableJson(document, 2)}\n`;
}

function renderSummary(evaluation: ClaimsEvaluation, { quiet }: RunFlags, paint: Paint): string {
  const { verdict, claims } = evaluation;
  const replays = new Set(
    claims.filter((claim) => !isDemonstrated(claim)).flatMap(({ replay }) => replay ?? []),
  );
  const lines = [...replays].map((replay) => `replay: ${printable(replay)}\n`);
  const verdictLine = renderVerdict(verdict, describeVerdict(evaluation), paint);
  return `${quiet ? "" : "\n"}${lines.join("")}${verdictLine}`;
}

/** A claim is demonstrated if its checks hold and every control run fails as expected. */
const isDemonstrated = (claim: ClaimResult): boolean =>
  claim.verdict === "holds" && !hasPassingControlRun(claim);

function describeVerdict({ claims }: ClaimsEvaluation): string {
  const findIds = (matches: (claim: ClaimResult) => boolean): readonly string[] => [
    ...new Set(claims.filter(matches).map(({ id }) => id)),
  ];
  const all = findIds(() => true);
  if (all.length === 0) return "no scenario tests any of these claims.";
  const parts: readonly (readonly [string, readonly string[]])[] = [
    ["broken", findIds(({ verdict }) => verdict === "broken")],
    ["unknown", findIds(({ verdict }) => verdict === "unknown")],
    ["no scenario", findIds(({ verdict }) => verdict === "not shown")],
    ["control run did not fail as expected", findIds((each) => hasPassingControlRun(each))],
    [
      "no control run",
      all.filter((id) => lacksControlRun(claims.filter((each) => each.id === id))),
    ],
  ];
  const details = parts.flatMap(([label, ids]) =>
    ids.length === 0 ? [] : [`${label}: ${ids.join(", ")}`],
  );
  const demonstratedCount = all.length - findIds((claim) => !isDemonstrated(claim)).length;
  const count = `${demonstratedCount} of ${all.length} ${all.length === 1 ? "claim" : "claims"} demonstrated`;
  return `${[count, ...details].join("; ")}.`;
}

const hasPassingControlRun = ({ counterRuns: controlRuns }: ClaimResult): boolean =>
  controlRuns.some(({ verdict }) => verdict !== "broken");

const lacksControlRun = (results: readonly ClaimResult[]): boolean =>
  results.every(({ scenario, counterRuns }) => scenario !== null && counterRuns.length === 0);
