import { join } from "node:path";
import { countOf, countText, plainText } from "../../../properties/number-text.ts";
import type { Io } from "../../io.ts";
import { quoted } from "../../run-store/replay-command.ts";
import { shown } from "../../run-store/store.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { fields, type Paint, paintFor, widthOf } from "../../terminal/terminal.ts";
import { formatVersion, readVersion } from "../../version.ts";
import { shrunkText } from "../shrink/shrink-failure.ts";
import { renewList } from "../stored/keep-list.ts";
import type { Coverage } from "./coverage.ts";
import { sizeOf } from "./plan.ts";
import { type Judges, judgesHere } from "./pool.ts";
import { addressText } from "./redis/address.ts";
import { workersAt } from "./redis/workers-at.ts";
import { sweep } from "./scheduler.ts";
import { closingLines, groupList, scenarioTable } from "./screen-text.ts";
import { type ShrunkGroup, shrinkGroups } from "./shrink-groups.ts";
import { type Summary, summaryOf } from "./summary.ts";
import { keepPage, keepSweep, openFolder, type SweepFolder, type Timing } from "./sweep-folder.ts";
import type { SweepRequest } from "./sweep-request.ts";

/** Judges what is left of the plan, keeps it, and shows what all of it came to. */
export async function runSweep(io: Io, request: SweepRequest): Promise<Summary> {
  const { plan, jobs, redis } = request;
  // First of all: where there is no server, nothing is to be written.
  const judges = await (redis === undefined
    ? judgesHere(io, plan.manner, jobs)
    : workersAt(io, redis, plan.manner));
  try {
    const folder = await openFolder(io, plan, request.flags.out);
    try {
      return await sweepInto(io, folder, request, judges);
    } finally {
      folder.release();
    }
  } finally {
    await judges.close();
  }
}

async function sweepInto(
  io: Io,
  folder: SweepFolder,
  request: SweepRequest,
  judges: Judges,
): Promise<Summary> {
  const { jobs, redis, flags, isOpenEnded = false } = request;
  const paint = paintFor(io.out, io, flags.color);
  const talks = !flags.json && !flags.quiet;
  if (talks) io.out.write(header(io, request, folder, paint));

  const started = io.now().getTime();
  const swept = await sweep(io, request, folder.journal, judges);
  const seconds = (io.now().getTime() - started) / 1_000;
  const { seeds } = request.plan;
  const last = isOpenEnded ? (swept.lines.at(-1)?.seed ?? seeds.first) : seeds.last;
  const plan = { ...request.plan, seeds: { ...seeds, last } };
  const summary = summaryOf(plan, swept.lines);
  const timing: Timing = {
    seconds,
    ...(redis === undefined ? { jobs } : {}),
    runs: swept.fresh,
  };
  keepSweep(io, folder, plan, swept, summary, timing);
  if (talks) io.out.write(findings(io, summary, paint) + effort(io, folder, timing));
  if (
    isOpenEnded &&
    last === seeds.last &&
    summary.broken === 0 &&
    seconds * 1_000 < request.budget!
  ) {
    io.err.write(
      `The search reached its limit of ${countText(sizeOf(plan))} runs early. Continue with --first-seed ${last + 1}.\n`,
    );
  }
  const shrunk = await shrinkGroups(io, folder.path, request, summary.groups);
  keepPage(io, folder.path);
  if (flags.out === undefined) renewList(io);
  if (swept.isWhole || isOpenEnded) folder.journal.discard();
  else folder.journal.close();

  if (flags.json) {
    const files = shrunk.map(({ path }) => shown(io, path));
    const store = shown(io, folder.path);
    io.out.write(`${printableJson({ ...summary, store, shrunk: files }, 2)}\n`);
    return summary;
  }
  if (talks) io.out.write(shrunk.map((each) => `\n${leastText(io, each)}`).join(""));
  io.out.write(closingLines(summary, paint));
  return summary;
}

function header(
  io: Io,
  { plan, jobs, redis, isOpenEnded, flags }: SweepRequest,
  { journal }: SweepFolder,
  paint: Paint,
): string {
  const { scenarios, seeds, manner, shard } = plan;
  const { changes, weather, schedule, pct, for: length, mainOnly } = manner;
  const before = journal.before.length;
  const lines: readonly (readonly [string, string])[] = [
    ["scenarios", scenarios.join(", ")],
    [
      "seeds",
      isOpenEnded
        ? `from ${seeds.first}, for ${flags.timeBudget}`
        : `${seeds.first} to ${seeds.last}, ${countOf(sizeOf(plan), "run")}`,
    ],
    ...(shard === undefined ? [] : [["shard", `${shard.index} of ${shard.of}`] as const]),
    ...Object.entries(changes).map(([name, value]) => ["setting", `${name}=${value}`] as const),
    ...(schedule === undefined ? [] : [["faults", schedule.from] as const]),
    ...(weather === undefined ? [] : [["random faults", `of intensity ${weather}`] as const]),
    ...(pct === undefined ? [] : [["priorities", `of depth ${pct}`] as const]),
    ...(plan.guided ? [["search", "guided by what runs come to"] as const] : []),
    ...(length === undefined ? [] : [["for", length] as const]),
    ...(mainOnly ? [["cases", "without control runs"] as const] : []),
    redis === undefined ? ["jobs", `${jobs}`] : ["workers", `those at ${addressText(redis)}`],
    ...(before > 0 ? [["resumed", `${countText(before)} runs were judged before`] as const] : []),
  ];
  return `${paint.bold(formatVersion(readVersion()))}\n${fields(lines, widthOf(io.out))}\n`;
}

const findings = (io: Io, summary: Summary, paint: Paint): string =>
  scenarioTable(summary, paint, widthOf(io.out)) +
  groupList(summary, paint) +
  (summary.coverage === undefined
    ? ""
    : coverageText(summary.coverage, summary.runs, widthOf(io.out)));

const leastText = (io: Io, { path, file }: ShrunkGroup): string =>
  `${shrunkText(file)}replay: npx quorate replay ${printable(quoted(shown(io, path)))}\n`;

function effort(io: Io, { path }: SweepFolder, { seconds, runs }: Timing): string {
  const rate = seconds > 0 ? `, ${plainText(runs / seconds)} a second` : "";
  const lines: readonly (readonly [string, string])[] = [
    ["took", `${seconds.toFixed(1)} s for ${countOf(runs, "run")}${rate}`],
    ["results", shown(io, join(path, "results.jsonl"))],
    ["page", shown(io, join(path, "sweep.html"))],
  ];
  return `\n${fields(lines, widthOf(io.out))}`;
}

/** What runs came to, in a few lines; `runs`: how many there were. */
function coverageText(coverage: Coverage, runs: number, width: number): string {
  const { features, moves, groups, marks, plateau, marksNeverLeft, sometimes } = coverage;
  const sorts = `${countOf(moves, "move")} of roles, ${countText(groups)} of groups, ${countOf(marks, "coverage point")} under faults`;
  const lines: readonly (readonly [string, string])[] = [
    ["reached", `${countOf(features, "feature")}: ${sorts}`],
    ["plateau", `nothing new in the last ${countText(plateau)} of ${countOf(runs, "run")}`],
    ...(marksNeverLeft.length === 0 ? [] : [["never", marksNeverLeft.join(", ")] as const]),
    ...sometimes.map(
      ({ scenario, case: inCase, property, met, runs: of }) =>
        [
          "sometimes",
          printable(
            `${scenario} (${inCase}): ${property} in ${countText(met)} of ${countOf(of, "run")}`,
          ),
        ] as const,
    ),
  ];
  return `\n${fields(lines, width)}`;
}
