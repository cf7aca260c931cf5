import type { Command, Option } from "commander";
import { maxCostOption, maxThrottledOption } from "../../options/capacity-targets.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { collect } from "../../options/settings.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import type { Io } from "../../terminal/io.ts";
import { createCommand } from "../command.ts";

/** Declares the options that determine a plan. The playground accepts the same ones. */
export const createPlanCommand = (io: Io, outputOptions: readonly Option[] = []): Command => {
  const command = createCommand(
    io,
    "plan",
    "find out whether a table serves days of traffic, and what it costs",
  )
    .optionsGroup("Options:")
    .option("--workload <file>", "CloudWatch metrics, a request log, or preset:<name>")
    .option("--scale <x>", "multiply the file's request rate by x; default 1")
    .addOption(maxThrottledOption())
    .addOption(maxCostOption())
    .option("--prices <file>", "a file with a Region's prices; default us-east-1")
    .option("--set <name=value>", "change a setting; may be repeated", collect)
    .addOption(sdkOption())
    .option("--seed <n>", "the random seed; default a scenario file's seed, else 1");
  for (const option of outputOptions) command.addOption(option);
  return withLoadFlags(command);
};
