/** The flags that `sweep` and `fuzz` share. */

import type { Command } from "commander";
import { sdkOption } from "../../options/sdk-flag.ts";
import { collect } from "../../options/settings.ts";

export const withSearchFlags = (command: Command): Command =>
  command
    .option("--weather <x>", "the same as --faults random:<x>")
    .option("--pct <n>", "delay messages by random server priorities that change n - 1 times")
    .option("--jobs <n>", "the number of parallel runs; default: one per core")
    .option("--coverage", "report which protocol states and code paths the runs reached")
    .option("--bug <name>", "enable an injected bug; same as --set bug=<name>")
    .addOption(sdkOption())
    .option("--set <name=value>", "change a setting; may be repeated", collect)
    .option("--no-shrink", "do not shrink failing runs")
    .option("--stop-on-failure", "stop after the first seed that fails a check")
    .option("--out <dir>", "the folder for the results; default: a folder in store/sweeps")
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .option("--verbose", "show every metric, check and kind of failure");

export const withAdvancedSearchFlags = (command: Command): Command =>
  command
    .optionsGroup("Advanced options:")
    .option("--time-budget <length>", "start no more runs after this much real time, such as 10min")
    .option("--until-plateau <n>", "stop after n runs in a row without new coverage")
    .option("--shard <i/n>", "run only part i of n; `quorate merge` combines the parts")
    .option("--redis <url>", "distribute the runs to `quorate work` processes through this server")
    .option("--max-events <n>", "stop a case after n events, with the verdict unknown")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable");
