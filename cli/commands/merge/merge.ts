import { resolve } from "node:path";
import { type CommandFactory, createCommand, formatExamples } from "../../command.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { describeSystemError, UsageError } from "../../usage-error.ts";
import { mergeResults } from "../sweep/merge-results.ts";
import { readResults, writeResults } from "../sweep/results-file.ts";
import { summarizeSweep, sweepExitCode } from "../sweep/summary.ts";
import {
  renderFailureGroups,
  renderScenarioTable,
  renderSweepVerdict,
} from "../sweep/terminal-output.ts";

interface Flags {
  readonly out?: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/** `quorate merge`: combines the results of a sweep's shards. */
export const mergeCommand: CommandFactory = (io, done) =>
  createCommand(io, "merge", "combine the results of a sweep that ran in shards")
    .argument("<files...>", "the results.jsonl of each shard")
    .usage("[options] <file>...")
    .option("--out <file>", "write the merged results to this file, as an unsharded sweep would")
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples(
        {
          type: "npx quorate sweep leader-crash --seeds 1..4 --for 1s --jobs 1 --shard 1/2 --out one --quiet",
          get: ["…"],
        },
        {
          type: "npx quorate sweep leader-crash --seeds 1..4 --for 1s --jobs 1 --shard 2/2 --out two --quiet",
          get: ["…"],
        },
        {
          type: "npx quorate merge one/results.jsonl two/results.jsonl",
          get: ["…", "verdict: holds — no check failed in any of 4 runs."],
        },
      ),
    )
    .action((files: readonly string[], flags: Flags) => {
      const merged = mergeResults(
        files.map((name) => ({ name, ...readResults(resolve(io.directory, name), name) })),
      );
      if (flags.out !== undefined) {
        try {
          writeResults(resolve(io.directory, flags.out), merged);
        } catch (error) {
          throw new UsageError(`cannot write ${flags.out}: ${describeSystemError(error)}`);
        }
      }
      const summary = summarizeSweep(merged.head, merged.lines);
      const paint = createPaint(io.out, io, flags.color);
      if (flags.json) io.out.write(`${printableJson(summary, 2)}\n`);
      if (!flags.json && !flags.quiet) {
        io.out.write(
          `${renderScenarioTable(summary, paint, getOutputWidth(io.out))}${renderFailureGroups(summary, paint)}\n`,
        );
      }
      if (!flags.json) io.out.write(renderSweepVerdict(summary, paint));
      done(sweepExitCode(summary));
    });
