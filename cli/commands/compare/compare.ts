import { Option } from "commander";
import { listedScenarios } from "../../catalog/scenario-index.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { table, widthOf } from "../../terminal/terminal.ts";
import { compareOnce } from "./once.ts";
import { compareSeeds } from "./over-seeds.ts";
import { comparePacelc } from "./pacelc.ts";
import { type CompareFlags, readComparison } from "./request.ts";

/** `quorate compare`: the same requests and faults on several databases. */
export const compareCommand: CommandFile = (io, done) =>
  withLoadFlags(
    command(io, "compare", "send the same requests and faults to several databases, side by side")
      .argument("[scenario]", "a name, or a file of yours; without it, which scenarios there are")
      .usage("[options] [scenario]")
      .option(
        "--systems <names>",
        "which databases, such as dynamodb,dynamo; default all; NAME:LEVEL chooses a consistency level",
      )
      .option(
        "--seed <n>",
        "what all randomness comes from: a number or a commit hash; default $QUORATE_SEED, else random",
      )
      .addOption(
        new Option(
          "--seeds <a..b>",
          "every seed from a to b: means, and how sure they are",
        ).conflicts(["seed", "out"]),
      )
      .addOption(
        new Option(
          "--pacelc",
          "what each gives up in a network partition, and what else, at each consistency level",
        ).conflicts(["seeds", "out"]),
      )
      .option("--json", "one JSON document on standard output and nothing else")
      .option("--out <dir>", "write the page there; default store/compare-<scenario>/<instant>")
      .addOption(new Option("--no-report", "write no page and no folder").conflicts("out"))
      .option("--no-color", "no colours, as with NO_COLOR in the environment"),
  )
    .addHelpText(
      "after",
      examples(
        {
          type: "npx quorate compare network-partition --systems dynamodb,dynamo --seed 7",
          get: ["…", "linearizable … yes … no", "…", "report: store/compare-minority-cut/…", "…"],
        },
        {
          type: "npx quorate compare hot-partition",
          get: ["quorate: hot-partition is about tables of dynamodb alone: …"],
        },
      ),
    )
    .action(async (name: string | undefined, flags: CompareFlags) => {
      const asked = name ?? (flags.pacelc ? "latency-or-consistency" : undefined);
      done(asked === undefined ? await showComparable(io) : await compareNamed(io, asked, flags));
    });

async function compareNamed(io: Io, name: string, flags: CompareFlags): Promise<ExitCode> {
  const request = await readComparison(io, name, flags);
  const { seeds } = request;
  if (flags.pacelc) return comparePacelc(io, request);
  return seeds === undefined ? compareOnce(io, request) : compareSeeds(io, request, seeds);
}

async function showComparable(io: Io): Promise<ExitCode> {
  const scenarios = (await listedScenarios(io)).filter(({ comparable }) => comparable);
  const rows = scenarios.map(({ name, question }) => [{ text: name }, { text: question }]);
  if (rows.length > 0) io.out.write(table(rows, widthOf(io.out)));
  return exitCode.holds;
}
