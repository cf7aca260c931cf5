/** The output of `quorate sweep` and `quorate fuzz`. */

import { join } from "node:path";
import type { Study } from "../../../properties/results/study-result.ts";
import type { Field } from "../../../reports/summary/layout.ts";
import { countOf, countText, plainText } from "../../../sim/parts/text/number-text.ts";
import { formatVersion, readVersion } from "../../process/version.ts";
import { formatStoredReplay } from "../../run-store/replay-command.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import type { TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth, type Paint, renderFields } from "../../terminal/terminal.ts";
import { formatShrunkScenario } from "../shrink/shrink-failure.ts";
import type { Coverage } from "./coverage.ts";
import { countPlannedRuns, type SweepPlan } from "./plan.ts";
import { formatRedisAddress } from "./redis/address.ts";
import type { SeedLine } from "./seed-line.ts";
import type { ShrunkGroup } from "./shrink-groups.ts";
import type { Summary } from "./summary.ts";
import type { SweepFolder, Timing } from "./sweep-folder.ts";
import type { SweepRequest } from "./sweep-request.ts";
import {
  listCheckNotes,
  renderFailureGroups,
  renderScenarioTable,
  renderSweepVerdict,
} from "./terminal-output.ts";

export interface SweepReport {
  readonly plan: SweepPlan;
  /** In plan order. */
  readonly lines: readonly SeedLine[];
  readonly summary: Summary;
  readonly study: Study | undefined;
  readonly folder: SweepFolder | undefined;
  /** The path of the page that `--report` wrote instead of a folder. */
  readonly page?: string | undefined;
}

/** The parts of the output in which `sweep` and `run --seeds` differ. */
export interface SweepFormatter {
  renderHeader(): string;
  describeFindings(report: SweepReport): TextLayout;
  renderEnding(report: SweepReport): string;
  toJson(report: SweepReport, shrunk: readonly ShrunkGroup[]): object;
}

export function createSweepFormatter(io: Io, request: SweepRequest): SweepFormatter {
  const { flags } = request;
  const paint = createPaint(io.out, io, flags.color);
  const width = getOutputWidth(io.out);
  const isBrief = hasBriefOutput(request);
  return {
    renderHeader: () => renderHeader(io, request, paint),
    describeFindings({ summary, lines }) {
      const omitsTally =
        isBrief || (!flags.verbose && request.requested.some(({ generate }) => !generate));
      return {
        tables: [
          omitsTally ? "" : renderScenarioTable(summary, paint, width),
          renderFailureGroups(summary, paint, isBrief),
          summary.coverage ? formatCoverage(summary.coverage, summary.runs, width) : "",
        ],
        lines: omitsTally ? listCheckNotes(summary, lines) : [],
      };
    },
    renderEnding: ({ summary, study }) => renderSweepVerdict(summary, paint, study, flags.quiet),
    toJson: ({ summary, folder }, shrunk) => ({
      ...summary,
      ...(folder && { store: displayPath(io, folder.path) }),
      shrunk: shrunk.map(({ path }) => displayPath(io, path)),
    }),
  };
}

/** The study of one scenario fits on a screen, so it shows only one failure. */
export const hasBriefOutput = ({ plan, requested, flags }: SweepRequest): boolean =>
  !flags.verbose && requested.length === 1 && (!requested[0]!.generate || plan.vary !== undefined);

function renderHeader(
  io: Io,
  { plan, parallelism, redis, isOpenEnded, flags, requested }: SweepRequest,
  paint: Paint,
): string {
  const { scenarios, seeds, manner: sharedOptions, shard } = plan;
  const {
    changes,
    weather: faultIntensity,
    schedule,
    pct: priorityDepth,
    for: length,
    mainOnly,
  } = sharedOptions;
  const question = requested.length === 1 && !requested[0]!.generate && requested[0]!.question;
  const lines: readonly Field[] = [
    ["scenarios", scenarios.join(", ")],
    ...(question ? [["question", question] as const] : []),
    [
      "seeds",
      isOpenEnded
        ? `from ${seeds.first}, for ${flags.timeBudget}`
        : `${[...new Set([seeds.first, seeds.last])].join(" to ")}, ${countOf(countPlannedRuns(plan), "run")}`,
    ],
    ...(shard === undefined ? [] : [["shard", `${shard.index} of ${shard.of}`] as const]),
    ...Object.entries(changes).map(([name, value]) => ["setting", `${name}=${value}`] as const),
    ...(schedule === undefined ? [] : [["faults", schedule.from] as const]),
    ...(faultIntensity === undefined
      ? []
      : [["random faults", `intensity ${faultIntensity}`] as const]),
    ...(priorityDepth === undefined ? [] : [["priorities", `depth ${priorityDepth}`] as const]),
    ...(plan.guided ? [["search", "guided by coverage"] as const] : []),
    ...(length === undefined ? [] : [["for", length] as const]),
    ...(mainOnly ? [["cases", "without control runs"] as const] : []),
    ...(redis ? [["workers", `connected to ${formatRedisAddress(redis)}`] as const] : []),
    ...(redis || parallelism.isAutomatic ? [] : [["jobs", `${parallelism.jobs}`] as const]),
  ];
  return `${paint.bold(formatVersion(readVersion()))}\n${renderFields(lines, getOutputWidth(io.out))}\n`;
}

export function renderShrunkFailures(
  io: Io,
  request: SweepRequest,
  shrunk: readonly ShrunkGroup[],
): string {
  const replay = ({ path, file }: ShrunkGroup) =>
    `${printable(formatStoredReplay(displayPath(io, path), file))}\n`;
  if (hasBriefOutput(request))
    return shrunk[0]
      ? `A failure was shrunk (--verbose prints it).\nreplay: ${replay(shrunk[0])}`
      : "";
  return shrunk
    .map((each) => `\n${formatShrunkScenario(each.file)}replay: ${replay(each)}`)
    .join("");
}

/** The time that a search took shows how far it got. A study prints it only with `--verbose`. */
export function renderResultPaths(
  io: Io,
  request: SweepRequest,
  { folder, page, summary, study }: SweepReport,
  { seconds, runs }: Timing,
): string {
  if (page !== undefined) return `page  ${printable(displayPath(io, page))}\n`;
  if (folder === undefined) return "";
  const { path, journal } = folder;
  // The results leave out the runs of later seeds that were in progress when the search stopped.
  const discarded = Math.min(runs, journal.earlierRuns.length + runs - summary.runs);
  const note = discarded > 0 ? ` (${countText(discarded)} discarded when the search stopped)` : "";
  const rate = seconds > 0 ? `, ${plainText(runs / seconds)} per second` : "";
  const showsTime = !hasBriefOutput(request) || request.budget !== undefined || discarded > 0;
  const locate = (name: string) => printable(displayPath(io, join(path, name)));
  return [
    showsTime ? `took     ${seconds.toFixed(1)} s for ${countOf(runs, "run")}${note}${rate}\n` : "",
    `results  ${locate(study ? "runs.csv" : "results.jsonl")}\n`,
    `page     ${locate("sweep.html")}\n`,
  ].join("");
}

/** A "sometimes" property must be satisfied in at least one run. */
function formatCoverage(coverage: Coverage, runs: number, width: number): string {
  const {
    features,
    moves,
    groups,
    marks,
    plateau,
    marksNeverLeft: unreached,
    sometimes,
  } = coverage;
  const breakdown = `${countOf(moves, "role transition")}, ${countOf(groups, "group state")}, ${countOf(marks, "coverage point")} under faults`;
  const lines: readonly Field[] = [
    ["reached", `${countOf(features, "feature")}: ${breakdown}`],
    ["plateau", `no new coverage in the last ${countText(plateau)} of ${countOf(runs, "run")}`],
    ...(unreached.length === 0 ? [] : [["not reached", unreached.join(", ")] as const]),
    ...sometimes.map(
      ({ scenario, case: caseName, property, met, runs: totalRuns }) =>
        [
          "sometimes",
          printable(
            `${scenario} (${caseName}): ${property} in ${countText(met)} of ${countOf(totalRuns, "run")}`,
          ),
        ] as const,
    ),
  ];
  return `\n${renderFields(lines, width)}`;
}
