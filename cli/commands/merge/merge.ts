import { existsSync, mkdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { countText } from "../../../sim/parts/text/number-text.ts";
import { migrateSweepDefaults } from "../../migrations/sweep-defaults.ts";
import { migrateSweepResults } from "../../migrations/sweep-results.ts";
import { looksLikeOutput } from "../../migrations/unrecorded-output.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { replaceOutputFile, writeNote } from "../../run-store/existing-files.ts";
import { recordFile } from "../../run-store/output-folder.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import {
  type CommandFactory,
  createCommand,
  formatExamples,
  type OutputFlags,
} from "../command.ts";
import { mergeResults, type NamedResults } from "../sweep/merge-results.ts";
import { formatResults, readVerbatimResults, type SweepResults } from "../sweep/results-file.ts";
import { isSearchPlan } from "../sweep/search-text.ts";
import { type Summary, summarizeSweep, sweepExitCode } from "../sweep/summary.ts";
import { toOwner } from "../sweep/sweep-folder.ts";
import { renderResults, renderSweepEnding, type SweepReport } from "../sweep/sweep-output.ts";
import { collectStudy } from "../sweep/sweep-study.ts";
import { describeFindings } from "../sweep/terminal-output.ts";

interface Flags extends OutputFlags {
  readonly out?: string;
  readonly verbose?: true;
}

/** `quorate merge`: combines the results of a sweep's shards. */
export const mergeCommand: CommandFactory = (io, done) =>
  createCommand(io, "merge", "combine the results of a sweep that ran in shards")
    .argument("<files...>", "the results.jsonl of each shard")
    .usage("[options] <file>...")
    .option("--out <file>", "write the merged results to this file, as an unsharded sweep would")
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .option("--verbose", "show every metric, check and kind of failure")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples(
        {
          command:
            "npx quorate sweep leader-election --seeds 1..4 --for 1s --jobs 1 --shard 1/2 --out one --quiet",
          output: ["…"],
        },
        {
          command:
            "npx quorate sweep leader-election --seeds 1..4 --for 1s --jobs 1 --shard 2/2 --out two --quiet",
          output: ["…"],
        },
        {
          command: "npx quorate merge one/results.jsonl two/results.jsonl",
          output: ["…", "verdict: holds — no check failed in any of 4 runs."],
        },
      ),
    )
    .action(async (files: readonly string[], flags: Flags) => {
      const shards = files.map((name) => ({
        name,
        ...readVerbatimResults(resolve(io.directory, name), name),
      }));
      const verbatim = mergeResults(shards);
      if (flags.out !== undefined) {
        try {
          writeMerged(io, resolve(io.directory, flags.out), verbatim);
        } catch (error) {
          throw new UsageError(`cannot write ${flags.out}: ${describeSystemError(error)}`);
        }
      }
      const { head, lines } = migrateSweepResults(verbatim);
      const merged = { head: await migrateSweepDefaults(io, head), lines };
      const study = collectStudy(merged.head, merged.lines);
      const { interrupted: _, ...uninterrupted } = merged.head;
      const plan = shards.some(({ head }) => head.interrupted) ? merged.head : uninterrupted;
      const summary = noteMissingRuns(summarizeSweep(plan, merged.lines, study), shards);
      const report = { plan: merged.head, lines, summary, study };
      if (!flags.json && !flags.quiet) io.out.write(renderMerged(io, report, flags));
      io.out.write(
        flags.json ? `${printableJson(summary, 2)}\n` : renderSweepEnding(io, report, [], flags),
      );
      done(sweepExitCode(summary));
    });

function renderMerged(io: Io, report: SweepReport, { color, verbose }: Flags): string {
  const style = { paint: createPaint(io.out, io, color), width: getOutputWidth(io.out), verbose };
  const options = { ...style, isSearch: isSearchPlan(report.plan) };
  const { opening, renderRest } = renderResults(report, [describeFindings(report, style)], options);
  return opening + (renderRest?.([]) ?? "");
}

function writeMerged(io: Io, path: string, merged: SweepResults): void {
  const folder = dirname(path);
  mkdirSync(folder, { recursive: true });
  replaceOutputFile(io, path, formatResults(merged));
  if (basename(path) !== "results.jsonl") return;
  // The next sweep in this folder needs the hash to tell whether the file has changed.
  recordFile(toOwner(folder, merged.head), path);
  const outdated = ["sweep.html", "runs.csv", "summary.json", "timing.json"].filter(
    (name) => existsSync(join(folder, name)) && looksLikeOutput(join(folder, name)),
  );
  if (outdated.length > 0)
    writeNote(
      io,
      `${displayPath(io, folder)} still has ${joinWithAnd(outdated)} of the earlier results`,
    );
}

/** Like an interrupted sweep, results that lack a run can fail but cannot pass. */
function noteMissingRuns(summary: Summary, shards: readonly NamedResults[]): Summary {
  const { runs, planned, sentence } = summary;
  if (runs >= planned) return summary;
  const missing = listMissingShards(shards);
  const names =
    missing.length > 5 ? [...missing.slice(0, 4), `${missing.length - 4} more`] : missing;
  const cause =
    missing.length === 0
      ? "A shard is missing or unfinished"
      : missing.length === 1
        ? `Shard ${names[0]} is missing`
        : `Shards ${joinWithAnd(names)} are missing`;
  const coverage = `this verdict covers only ${countText(runs)} of ${countText(planned)} planned runs`;
  return {
    ...summary,
    verdict: summary.verdict === "broken" ? "broken" : "unknown",
    sentence: `${sentence.replace(/\.$/, "")}. ${cause}, so ${coverage}.`,
  };
}

/** Returns names such as "2/4", or none if the files were not all sharded in the same way. */
function listMissingShards(shards: readonly NamedResults[]): readonly string[] {
  const count = shards[0]?.head.shard?.of;
  if (count === undefined || shards.some(({ head }) => head.shard?.of !== count)) return [];
  const present = new Set(shards.map(({ head }) => head.shard?.index));
  return Array.from({ length: count }, (_, index) => index + 1)
    .filter((index) => !present.has(index))
    .map((index) => `${index}/${count}`);
}
