import { Option } from "commander";
import { allScenarios, findScenario } from "../../catalog/catalog.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import type { ExitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { collect } from "../../options/settings.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { UsageError } from "../../usage-error.ts";
import { runCampaign } from "./campaign.ts";
import { runClaims } from "./run-claims.ts";
import { runOnce } from "./run-once.ts";
import { type RunFlags, readRequest } from "./run-request.ts";

/** `quorate run`: runs a scenario on a seed, or on many, and judges it. */
export const runCommand: CommandFile = (io, done) =>
  withLoadFlags(
    command(io, "run", "run a scenario, check it and write a report")
      .argument("[scenario]", "a name that `quorate list` shows, or a file of yours")
      .usage("[options] <scenario>")
      .optionsGroup("Options:")
      .option(
        "--seed <n>",
        "what all randomness comes from: a number or a commit hash; default $QUORATE_SEED, else random",
      )
      .addOption(
        new Option("--seeds <a..b>", "run every seed from a to b, without reports").conflicts([
          "seed",
          "out",
          "traceAll",
          "checkDeterminism",
        ]),
      )
      .addOption(
        new Option(
          "--claims <ids>",
          "run all scenarios that test these claims, such as W2,F or all (`quorate list --claims`)",
        )
          .argParser(collect)
          .conflicts(["workload", "checkDeterminism", "traceAll"]),
      )
      .option(
        "--set <name=value>",
        "change a setting, such as leaderLease=4s; may be repeated",
        collect,
      )
      .addOption(sdkOption())
      .option("--json", "one JSON document on standard output and nothing else")
      .option(
        "--out <dir>",
        "write the run there; default store/<scenario>/<instant>, and nothing for claims",
      )
      .option("--quiet", "print the verdict only")
      .addOption(
        new Option(
          "--figures <names>",
          "print these figures above the verdict, such as writeLatencyP99 (--verbose shows all)",
        )
          .argParser(commaSeparated)
          .conflicts(["claims", "seeds"]),
      )
      .addOption(
        new Option(
          "--bill",
          "what the load costs, now and for a month, on demand and provisioned",
        ).conflicts(["seeds", "claims"]),
      )
      .addOption(
        new Option(
          "--advise",
          "try what DynamoDB offers against what my-table suffered, with its price",
        ).conflicts(["seeds", "claims"]),
      )
      .addOption(
        new Option("--prices <file>", "a Region's prices for --bill; default us-east-1").conflicts([
          "seeds",
          "claims",
        ]),
      ),
  )
    .optionsGroup("Advanced options:")
    .option("--workload <file>", "replay a recorded request log, or preset:<name>")
    .option("--scale <x>", "replay the log x times as fast; default 1")
    .addOption(
      new Option(
        "--faults <which>",
        "random, random:3 (three times as many) or a file: see docs/faults.md",
      ).conflicts("claims"),
    )
    .addOption(new Option("--weather <x>", "the same as --faults random:<x>").conflicts("claims"))
    .addOption(
      new Option(
        "--pct <n>",
        "give machines random priorities that change n - 1 times; checks invariants only",
      ).conflicts("claims"),
    )
    .addOption(
      new Option(
        "--for <length>",
        "end the load after this simulated time, such as 5s; checks what holds at any length",
      ).conflicts(["claims", "workload"]),
    )
    .addOption(
      new Option("--main-only", "leave out control runs, which are expected to fail").conflicts(
        "claims",
      ),
    )
    .option("--check", "run every event twice, to find handlers with hidden state; slow")
    .option("--check-determinism", "run twice and compare every event")
    .option("--max-events <n>", "stop after so many events; the verdict is then unknown")
    .addOption(
      new Option("--no-report", "write no report and no folder").conflicts(["out", "traceAll"]),
    )
    .option("--no-shrink", "do not look for the smallest run that breaks the check, for the report")
    .option("--trace-all", "write every event to trace.jsonl, however many")
    .option("--verbose", "show every setting, check and figure, not only the most important")
    .option("--no-color", "no colours, as with NO_COLOR in the environment")
    .addHelpText(
      "after",
      examples(
        {
          type: "npx quorate run leader-crash --seed 7",
          get: [
            "…",
            "report       store/leader-crash/…/report.html",
            "verdict: holds — …",
            "replay: npx quorate run leader-crash --seed 7",
          ],
        },
        {
          type: "npx quorate run leader-crash --seeds 1..3",
          get: ["…", "verdict: holds — no check failed on any of 3 seeds."],
        },
        {
          type: "npx quorate run leader-crash --seed 7 --set leaderLease=4s --quiet",
          get: ["verdict: holds — With leaderLease=4s: … after 3.… s without a write…"],
        },
        {
          type: "npx quorate run --claims F1,F3 --quiet",
          get: ["verdict: holds — 2 of 2 claims shown…"],
        },
        {
          type: "npx quorate run leader-crash --set leaderLeese=4s",
          get: ['quorate: unknown setting "leaderLeese": did you mean leaderLease?'],
        },
      ),
    )
    .action(async (name: string | undefined, flags: RunFlags) => {
      done(
        flags.claims === undefined ? await runNamed(io, name, flags) : await judge(io, name, flags),
      );
    });

async function runNamed(io: Io, name: string | undefined, flags: RunFlags): Promise<ExitCode> {
  if (name === undefined) throw new UsageError(`run needs a scenario or --claims: ${usage}`);
  const request = readRequest(io, await findScenario(io, name), flags);
  const { seeds } = request;
  return seeds === undefined ? runOnce(io, request) : runCampaign(io, request, seeds);
}

async function judge(io: Io, name: string | undefined, flags: RunFlags): Promise<ExitCode> {
  if (name === undefined) return runClaims(io, await allScenarios(io), flags);
  throw new UsageError(`--claims chooses the scenarios itself: expected no "${name}" beside it`);
}

const commaSeparated = (names: string): readonly string[] =>
  names.split(",").map((name) => name.trim());

const usage = "expected `quorate run [options] <scenario>`";
