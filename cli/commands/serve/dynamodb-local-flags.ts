/** Accepts the command line of DynamoDB Local, whose long flags begin with a single hyphen. */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { UsageError } from "../../process/usage-error.ts";

/** The equivalent of each flag. A flag with an empty list can only change what is implied. */
const equivalents: Readonly<Record<string, readonly string[]>> = {
  "-port": ["--port"],
  "-dbPath": ["--keep"],
  "-help": ["--help"],
  "-inMemory": [],
  "-sharedDb": [],
  "-disableTelemetry": [],
  "-optimizeDbBeforeStartup": [],
  "-delayTransientStatuses": [],
};

/**
 * Rewrites DynamoDB Local's flags as those of `serve`. Tests that were written for DynamoDB Local
 * expect no lag, throttling or waiting for tables, so any of its flags also implies `--calm`,
 * besides `--lenient`. Like DynamoDB Local, it then saves its tables in the working directory.
 */
export function translateDynamoDbLocalFlags(args: readonly string[]): readonly string[] {
  const localFlags = args.filter((word) => /^-[A-Za-z]{2}/.test(word));
  if (localFlags.length === 0) return args;
  for (const flag of localFlags) validateFlag(flag);
  const hasFlag = (...names: readonly string[]): boolean =>
    args.some((word) => names.includes(word.split("=")[0]!));
  if (hasFlag("-inMemory") && hasFlag("-dbPath", "--keep")) {
    throw new UsageError("-inMemory cannot be used with -dbPath or --keep: choose one of them");
  }
  if (hasFlag("-dbPath") && hasFlag("--keep")) {
    throw new UsageError("-dbPath is the same as --keep: use only one of them");
  }
  if (hasFlag("-delayTransientStatuses") && hasFlag("--calm")) {
    throw new UsageError(
      "-delayTransientStatuses cannot be used with --calm, which makes table changes immediate",
    );
  }
  if (hasFlag("-sharedDb") && hasFlag("--separate-regions")) {
    throw new UsageError("-sharedDb cannot be used with --separate-regions: choose one of them");
  }
  const hasFaults = hasFlag("--faults") && !/(^| )--faults[ =]none( |$)/.test(args.join(" "));
  const wantsRealism = hasFaults || hasFlag("--lag", "-delayTransientStatuses");
  return [
    "--lenient",
    ...(wantsRealism ? [] : ["--calm"]),
    ...(hasFlag("-inMemory", "-dbPath", "--keep") ? [] : ["--keep", "."]),
    ...args.flatMap((word) => (localFlags.includes(word) ? equivalents[word]! : word)),
  ];
}

function validateFlag(flag: string): void {
  if (Object.hasOwn(equivalents, flag)) return;
  if (flag === "-cors") {
    throw new UsageError(
      "-cors is not supported: serve accepts web pages from this machine and no others, so omit the flag",
    );
  }
  throw new UsageError(
    `unknown option "${flag}" for serve${didYouMean(flag, Object.keys(equivalents))}`,
  );
}
