import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { findScenario } from "../../catalog/catalog.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { type SdkFlag, sdkOption } from "../../options/sdk-flag.ts";
import { collect } from "../../options/settings.ts";
import { type LoadFlags, withLoadFlags } from "../../options/workload/load-flags.ts";
import { chooseWorkload } from "../../options/workload-input.ts";
import { readText } from "../../reading/text-file.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { shown } from "../../run-store/store.ts";
import { printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { paintFor, widthOf } from "../../terminal/terminal.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { type RunRequest, readRequest } from "../run/run-request.ts";
import { type Advice, adviceBlock, adviceOn } from "./advice.ts";

interface Flags extends LoadFlags, SdkFlag {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly json?: true;
  readonly color: boolean;
}

/** `quorate advise`: tries what DynamoDB offers against what a load suffered. */
export const adviseCommand: CommandFile = (io, done) =>
  withLoadFlags(
    command(io, "advise", "try what DynamoDB offers against what a load suffered, with its price")
      .argument("[what]", "a run of my-table: its folder or config.json; or a file with a load")
      .option("--seed <n>", "of a load that is told: a number; default $QUORATE_SEED, else random")
      .addOption(sdkOption())
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--json", "one JSON document on standard output and nothing else")
      .option("--no-color", "no colours, as with NO_COLOR in the environment"),
  )
    .addHelpText(
      "after",
      examples({
        type: "npx quorate advise --seed 1 --wcu 5 --rate 30/s:10s --writes 1",
        get: ["…", "what would help", "…", "  on demand  …", "…"],
      }),
    )
    .action(async (what: string | undefined, flags: Flags) => {
      const request = await requestOf(io, what, flags);
      const base = await findScenario(io, request.asked.scenario);
      const progress = progressOn(io, true);
      let advice: Advice;
      try {
        advice = adviceOn(base, request, undefined, (cure) => progress.show(() => cure));
      } finally {
        progress.done();
      }
      io.out.write(
        flags.json
          ? `${printableJson(advice, 2)}\n`
          : adviceBlock(advice, paintFor(io.out, io, flags.color), widthOf(io.out)),
      );
      done(exitCode.holds);
    });

async function requestOf(io: Io, what: string | undefined, flags: Flags): Promise<RunRequest> {
  const run = what === undefined ? undefined : runFileAt(io, what);
  const plain = { report: false, color: flags.color };
  if (run === undefined) {
    const load = what === undefined ? {} : { workload: what };
    return readRequest(io, await findScenario(io, "my-table"), { ...flags, ...plain, ...load });
  }
  const { text, name } = run;
  const asked = parseRunFile(text, name).run;
  const { workload, load } = asked;
  return {
    scenario: scenarioAsked(await findScenario(io, asked.scenario), asked),
    asked,
    seedFrom: "given",
    seeds: undefined,
    input: workload && chooseWorkload(io, workload.from, workload.scale, load),
    flags: plain,
  };
}

/** Undefined: it is no run, but may be a load. */
function runFileAt(
  io: Io,
  what: string,
): { readonly text: string; readonly name: string } | undefined {
  const given = resolve(io.directory, what);
  const isFolder = existsSync(given) && statSync(given).isDirectory();
  const file = isFolder ? join(given, "config.json") : given;
  if (!isFolder && !what.endsWith("config.json")) return undefined;
  try {
    return { text: readText(file), name: shown(io, file) };
  } catch (error) {
    throw new UsageError(
      `cannot read ${shown(io, file)}: ${systemReason(error)}; expected the config.json of a run`,
    );
  }
}
