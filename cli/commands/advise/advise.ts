import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { findScenario } from "../../catalog/catalog.ts";
import { type CommandFactory, createCommand, formatExamples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import { type SdkFlag, sdkOption } from "../../options/sdk-flag.ts";
import { collect } from "../../options/settings.ts";
import { type LoadFlags, withLoadFlags } from "../../options/workload/load-flags.ts";
import { chooseWorkload } from "../../options/workload-input.ts";
import { readText } from "../../reading/text-file.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { displayPath } from "../../run-store/store.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createProgress } from "../../terminal/progress.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { describeSystemError, UsageError } from "../../usage-error.ts";
import { type RunRequest, readRequest } from "../run/run-request.ts";
import { type Advice, computeAdvice, renderAdvice } from "./advice.ts";

interface Flags extends LoadFlags, SdkFlag {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly json?: true;
  readonly color: boolean;
}

/** `quorate advise`: reruns a workload with each possible fix for its throttling or cost. */
export const adviseCommand: CommandFactory = (io, done) =>
  withLoadFlags(
    createCommand(
      io,
      "advise",
      "rerun a workload with each possible DynamoDB fix, and compare the costs",
    )
      .argument("[what]", "the folder or config.json of a my-table run, or a workload file")
      .option("--seed <n>", "the seed for a new run; default $QUORATE_SEED, else random")
      .addOption(sdkOption())
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--json", "print only one JSON document on standard output")
      .option("--no-color", "disable colors, like the NO_COLOR environment variable"),
  )
    .addHelpText(
      "after",
      formatExamples({
        type: "npx quorate advise --seed 1 --wcu 5 --rate 30/s:10s --writes 1",
        get: ["…", "possible fixes", "…", "  on-demand mode  …", "…"],
      }),
    )
    .action(async (source: string | undefined, flags: Flags) => {
      const request = await readAdviceRequest(io, source, flags);
      const base = await findScenario(io, request.asked.scenario);
      const progress = createProgress(io, true);
      let advice: Advice;
      try {
        advice = computeAdvice(base, request, undefined, (fix) => progress.show(() => fix));
      } finally {
        progress.done();
      }
      io.out.write(
        flags.json
          ? `${printableJson(advice, 2)}\n`
          : renderAdvice(advice, createPaint(io.out, io, flags.color), getOutputWidth(io.out)),
      );
      done(exitCode.holds);
    });

async function readAdviceRequest(
  io: Io,
  source: string | undefined,
  flags: Flags,
): Promise<RunRequest> {
  const run = source === undefined ? undefined : readStoredRunFile(io, source);
  const outputFlags = { report: false, color: flags.color };
  if (run === undefined) {
    const load = source === undefined ? {} : { workload: source };
    return readRequest(io, await findScenario(io, "my-table"), {
      ...flags,
      ...outputFlags,
      ...load,
    });
  }
  const { text, name } = run;
  const asked = parseRunFile(text, name).run;
  const { workload, load } = asked;
  return {
    scenario: applyScenarioOptions(await findScenario(io, asked.scenario), asked),
    asked,
    seedFrom: "given",
    seeds: undefined,
    input:
      workload && chooseWorkload(io, workload.from, workload.scale, load, asked.table?.described),
    flags: outputFlags,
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
