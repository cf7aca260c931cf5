/** `run FILE` for a shrunk file, which makes it a regression test with an ordinary verdict. */

import type { Command } from "commander";
import { UsageError } from "../../process/usage-error.ts";
import type { InputFile } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { describeStoredCopies } from "../replay/replay-run.ts";
import { readShrunkArgument, rejectRunOptions } from "../replay/stored-argument.ts";
import { loadStoredScenario, rejectUnrepeatable } from "../replay/stored-version.ts";
import { parseScenarioFile } from "../shrink/read-scenario-file.ts";
import { toRegressionTest } from "../shrink/replay-scenario.ts";
import { parseLimit, type RunFlags, type RunRequest, validateOutputFlags } from "./run-request.ts";

/** The options that leave the events of the run as they are. */
const allowed = [
  ...["json", "quiet", "verbose", "color", "metrics", "jobs", "maxEvents", "shrink"],
  ...["out", "report", "page", "reportOnly", "traceAll", "check", "checkDeterminism"],
];

/**
 * Returns the request of each name that is a shrunk file.
 *
 * @throws UsageError for an option that would change such a run, or if the file cannot run
 */
export async function readShrunkRequests(
  io: Io,
  names: readonly string[],
  flags: RunFlags,
  command: Command,
): Promise<ReadonlyMap<string, RunRequest>> {
  const requests = new Map<string, RunRequest>();
  for (const name of names) {
    const input = readShrunkArgument(io, name);
    if (input) requests.set(name, await readShrunkRequest(io, name, input, flags, command));
    else if (flags.scenario !== undefined)
      throw new UsageError(`--scenario applies only to a shrunk file, and ${name} is not one`);
  }
  return requests;
}

async function readShrunkRequest(
  io: Io,
  from: string,
  { file, text }: InputFile,
  flags: RunFlags,
  command: Command,
): Promise<RunRequest> {
  rejectRunOptions(command, allowed, from);
  validateOutputFlags(flags);
  const maxEvents = flags.maxEvents === undefined ? undefined : parseLimit(flags.maxEvents);
  const shrunk = parseScenarioFile(text, from);
  if (!flags.quiet && !flags.json) {
    for (const note of describeStoredCopies(shrunk, flags))
      io.err.write(`quorate: note: ${printable(from)} ${note}\n`);
  }
  return rejectUnrepeatable(shrunk, async () => {
    const sources = { file, flags, followsPaths: true };
    const { scenario, stored } = await loadStoredScenario(io, shrunk, sources);
    const { seed, changes, table, load, breaks } = stored;
    return {
      scenario: toRegressionTest(scenario, stored, from),
      parameters: {
        scenario: scenario.name,
        seed,
        mode: flags.check ? "check" : "fast",
        changes,
        ...(table && { table }),
        ...(load && { load }),
        ...(maxEvents && { maxEvents }),
        shrunk: { from, text, ...(flags.scenario && { scenario: flags.scenario }) },
      },
      seedFrom: "given",
      seeds: undefined,
      input: undefined,
      requiredCheck: breaks.property,
      // A worker thread would load the scenario without the file's requests and faults.
      flags: { ...flags, jobs: "1", shrink: false },
    };
  });
}
