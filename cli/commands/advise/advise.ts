import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { PlanOptions } from "../../../scenarios/capacity/plan/plan.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { type CommandFactory, createCommand, formatExamples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { readTargets } from "../../options/capacity-targets.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { chooseSeed } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { readTableAndWorkload, withLoadFlags } from "../../options/workload/load-flags.ts";
import { describeUserTable } from "../../options/workload/user-table.ts";
import { readWorkloadFile } from "../../options/workload-input.ts";
import { readText } from "../../reading/text-file.ts";
import type { RunParameters } from "../../run-store/replay-command.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { displayPath } from "../../run-store/store.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createProgress } from "../../terminal/progress.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { describeSystemError, UsageError } from "../../usage-error.ts";
import { type PlanFlags, readPlanRequest } from "../plan/plan-request.ts";
import { readPrices } from "../run/price-file.ts";
import { toPlanOptions } from "../run/run-bill.ts";
import { type Advice, computeAdvice, renderAdvice } from "./advice.ts";

type Flags = Omit<PlanFlags, "workload" | "report" | "out" | "quiet" | "maxCost">;

/** `quorate advise`: searches for the cheapest configuration that meets a throttling target. */
export const adviseCommand: CommandFactory = (io, done) =>
  withLoadFlags(
    createCommand(io, "advise", "find the cheapest DynamoDB configuration that serves a workload")
      .argument("[what]", "the folder or config.json of a my-table run, or a workload file")
      .option(
        "--max-throttled <share>",
        "the share of requests that may be throttled after retries; default 0.1%",
      )
      .option("--scale <factor>", "multiply the request rate of the workload file")
      .option("--prices <file>", "use the prices in this JSON file instead of those of us-east-1")
      .option("--seed <n>", "the seed of every plan; default $QUORATE_SEED, else 1")
      .addOption(sdkOption())
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--json", "print only one JSON document on standard output")
      .option("--no-color", "disable colors, like the NO_COLOR environment variable"),
  )
    .addHelpText(
      "after",
      formatExamples({
        type: "npx quorate advise --wcu 100 --rate 120/s --writes 1",
        get: ["…", "possible fixes", "…", "… on-demand mode", "…"],
      }),
    )
    .action(async (source: string | undefined, flags: Flags) => {
      const { maxThrottled } = readTargets(flags);
      const { options, parameters, inputNotes = [] } = await readAdviceRequest(io, source, flags);
      const progress = createProgress(io, true);
      let advice: Advice;
      try {
        const onTrial = (what: string): void => progress.show(() => what);
        advice = computeAdvice({ ...options, maxThrottled, onTrial }, parameters, flags.prices);
      } finally {
        progress.done();
      }
      const tableNotes = describeUserTable(parameters);
      advice = { ...advice, notes: [...tableNotes, ...inputNotes, ...advice.notes] };
      io.out.write(
        flags.json
          ? `${printableJson(advice, 2)}\n`
          : renderAdvice(advice, createPaint(io.out, io, flags.color), getOutputWidth(io.out)),
      );
      done(exitCode.holds);
    });

interface AdviceRequest {
  readonly options: PlanOptions;
  readonly parameters: RunParameters;
  readonly inputNotes?: readonly string[];
}

async function readAdviceRequest(
  io: Io,
  source: string | undefined,
  flags: Flags,
): Promise<AdviceRequest> {
  const run = source === undefined ? undefined : readStoredRunFile(io, source);
  if (run === undefined) {
    const { seed, seedFrom } = chooseSeed(io, flags.seed);
    return readPlanRequest(io, {
      ...flags,
      seed: seedFrom === "drawn" ? "1" : `${seed}`,
      report: false,
      ...(source !== undefined && { workload: source }),
    });
  }
  const asked = parseRunFile(run.text, run.name).run;
  const { name, about } = await findScenario(io, asked.scenario);
  if (about === undefined) {
    throw new UsageError(
      `cannot advise on ${name}, because it defines its own tables: expected a run of my-table`,
    );
  }
  const { workload, load = {}, table } = asked;
  const input =
    workload &&
    readWorkloadFile(io, workload.from, {
      scale: workload.scale,
      flags: load,
      table: table?.described,
    });
  const prices = flags.prices === undefined ? undefined : readPrices(io, flags.prices);
  const hasOwnFlags =
    Object.keys(readTableAndWorkload(io, flags)).length > 0 ||
    (flags.set ?? flags.sdk ?? flags.scale ?? flags.seed) !== undefined;
  return {
    options: toPlanOptions({ asked, input, prices }),
    parameters: asked,
    inputNotes: hasOwnFlags
      ? [
          "The stored run defines the table, workload, settings and seed, so flags for them were ignored.",
        ]
      : [],
  };
}

/**
 * Reads the config.json of a stored run. Returns undefined if the path is not a run, in which case
 * it may be a workload file.
 */
function readStoredRunFile(
  io: Io,
  source: string,
): { readonly text: string; readonly name: string } | undefined {
  const path = resolve(io.directory, source);
  const isFolder = existsSync(path) && statSync(path).isDirectory();
  const file = isFolder ? join(path, "config.json") : path;
  if (!isFolder && !source.endsWith("config.json")) return undefined;
  try {
    return { text: readText(file), name: displayPath(io, file) };
  } catch (error) {
    throw new UsageError(
      `cannot read ${displayPath(io, file)}: ${describeSystemError(error)}; expected the config.json of a run`,
    );
  }
}
