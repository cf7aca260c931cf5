import { join, resolve } from "node:path";
import type { Command } from "commander";
import { logOrderIsLinearizable } from "../../../properties/checks/histories/log-order-is-linearizable.ts";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import { resolveName } from "../../../properties/results/check-aliases.ts";
import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import { prepare } from "../../../scenarios/engine/runner/prepare/prepare.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { findScenario, previewFile } from "../../catalog/catalog.ts";
import { type SystemFlag, withSystemSuffix } from "../../catalog/system-suffix.ts";
import { isCodeFile } from "../../catalog/user-scenario/path.ts";
import type { Failure, SeedLine } from "../../formats/seed-line.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { chooseRunSeed } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { systemOption } from "../../options/system-flag.ts";
import { validateRun } from "../../options/validate-run.ts";
import { rejectVary } from "../../options/vary.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { openPool } from "../../parallel/pool.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { watchInterruption } from "../../process/interruption.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import { readVersionFields, type StoredVersion } from "../../process/version.ts";
import { formatStoredReplay } from "../../run-store/replay-command.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, type Paint, renderVerdict } from "../../terminal/terminal.ts";
import {
  type CommandFactory,
  createCommand,
  formatExamples,
  type OutputFlags,
} from "../command.ts";
import { findCase } from "../export/content.ts";
import { locateScenario } from "../replay/run-sources.ts";
import { readStoredArgument, scenarioOption } from "../replay/stored-argument.ts";
import {
  loadStoredScenario,
  rejectUnrepeatable,
  withVersionAdvice,
} from "../replay/stored-version.ts";
import { formatUnitReplay } from "../sweep/failure-groups.ts";
import { runUnit, type WorkerTask } from "../sweep/run-unit.ts";
import { shrinkOn } from "../sweep/shrink-unit.ts";
import { readSharedOptions, type SharedFlags } from "../sweep/sweep-request.ts";
import {
  checkScenarioPath,
  type ScenarioFile,
  scenarioFileName,
  writeScenarioFile,
} from "./scenario-file.ts";
import { defaultShrinkBudget, formatShrunkScenario } from "./shrink-failure.ts";

interface Flags extends SharedFlags, SystemFlag, OutputFlags {
  readonly seed?: string;
  readonly case?: string;
  readonly property?: string;
  readonly out?: string;
}

const summary = "reduce a failing run to the fewest requests and faults that still fail";

/** `quorate shrink`: reduces a failing seed to the smallest run that still fails the same check. */
export const shrinkCommand: CommandFactory = (io, done) =>
  withLoadFlags(withShrinkOptions(createCommand(io, "shrink", summary)))
    .argument(
      "<scenario>",
      "a name from `quorate list`, fuzz:<system>, a scenario or protocol file, or a run's folder or report",
    )
    .addHelpText("after", examples)
    .action(async (name: string, flags: Flags, command: Command) =>
      done(await shrinkRun(io, await readTask(io, name, flags, command), flags)),
    );

const withShrinkOptions = (command: Command): Command =>
  command
    .option("--seed <n>", "the seed that fails: decimal, 0x… or a commit hash")
    .option("--bug <name>", "inject a bug; the same as --set bug=<name>")
    .addOption(systemOption())
    .addOption(sdkOption())
    .addOption(scenarioOption())
    .option("--set <name=value>", "change a setting; may be repeated", collect)
    .option("--faults <which>", "none, random, random:3 or a file, as in the run that failed")
    .option("--weather <x>", "the same as --faults random:<x>")
    .option("--pct <n>", "the depth of random server priorities, as in the run that failed")
    .option(
      "--for <length>",
      "limit the workload to this simulated time, as in the run that failed",
    )
    .option("--main-only", "skip control runs, as in the run that failed")
    .option("--case <name>", "the case that fails; default: the first that can be shrunk")
    .option("--property <name>", "the check that fails; default: the first that can be shrunk")
    .option("--out <file>", "the output file; default: store/shrunk/<scenario>-<seed>-….json")
    .option("--json", "print only the shrunk run, as JSON")
    .option("--quiet", "print only the replay command and the verdict")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable");

const examples = formatExamples(
  {
    command:
      "npx quorate shrink leader-election --seed 1 --bug ack-before-quorum --for 1s --out least.json",
    output: [
      "Shrunk to 1 request and 0 faults in …",
      "…",
      "replay: npx quorate replay least.json",
      "verdict: broken — …",
    ],
  },
  {
    command: "npx quorate replay least.json --quiet",
    output: ['reproduced — "acknowledged writes are durable" fails again, with the same events: …'],
  },
);

type Task = Omit<WorkerTask, "scenarios"> & { readonly origin?: StoredVersion };

async function readTask(io: Io, name: string, flags: Flags, command: Command): Promise<Task> {
  const allowed = ["case", "property", "out", "json", "quiet", "color"];
  const stored = readStoredArgument(io, command, allowed);
  if (stored === undefined) {
    const scenario = withSystemSuffix(name, flags);
    const preview = await findScenario({ ...io, err: undefined }, scenario, getLoadOptions(flags));
    rejectVary("shrink", preview, flags);
    const sharedOptions = readSharedOptions(io, flags, [preview]);
    return {
      scenario,
      sharedOptions,
      seed: chooseRunSeed(io, flags.seed, await previewFile(io, name, sharedOptions)).seed,
      directory: io.directory,
    };
  }
  const { run } = stored;
  if (run.shrunk) throw new UsageError(`cannot shrink ${name}: it is the run of a shrunk file`);
  if (run.workload !== undefined)
    throw new UsageError(`cannot shrink ${name}: shrink does not support a run with --workload`);
  const source = locateScenario(io, run, stored);
  const sharedOptions = await rejectUnrepeatable(run, async () => {
    const { scenario, stored: options } = await loadStoredScenario(io, run, stored);
    validateOptions(scenario, options);
    return options;
  });
  return { ...source, seed: run.seed, sharedOptions, origin: run };
}

/** A stored run can have faults that start after its workload. */
const validateOptions = (scenario: Scenario, options: Task["sharedOptions"]) =>
  validateRun(applyScenarioOptions(scenario, options), { ...options, schedule: undefined });

async function shrinkRun(
  io: Io,
  { origin = readVersionFields(), ...unit }: Task,
  flags: Flags,
): Promise<ExitCode> {
  const { scenario: name, sharedOptions: options, directory, inputs } = unit;
  const scenario = await findScenario({ ...io, directory }, name, { ...options, ...inputs });
  validateOptions(scenario, options);
  const resolveOutputPath = (file: string): string =>
    resolve(io.directory, flags.out ?? join("store", "shrunk", file));
  checkScenarioPath(io, resolveOutputPath("x.json"));
  const seedResult = await runUnit({ ...unit, scenarios: io.scenarios.href });
  if (seedResult.crash !== undefined && isCodeFile(name)) throw new UsageError(seedResult.crash);
  if (seedResult.crash !== undefined)
    throw new OwnCrash(seedResult.crash, formatUnitReplay(unit, options));
  const labeled =
    flags.case &&
    findCase(
      prepare(applyScenarioOptions(scenario, options), {
        seed: unit.seed,
        changes: options.changes,
      }),
      flags.case,
      scenario.lead,
    );
  const failures = selectFailures(seedResult, labeled ? { ...flags, case: labeled.name } : flags);
  const paint = createPaint(io.out, io, flags.color);
  if (failures.length === 0) return reportNothingToShrink(io, origin, seedResult, flags, paint);
  const signal = watchInterruption(io);
  const file = await shrinkFirstPossible(io, unit, failures, signal);
  if (file === undefined) {
    const names = [...new Set(failures.map(({ property }) => property))];
    const reason = `cannot shrink ${names.join(", ")}: the check must still fail with a fixed list of requests, and a numeric expectation must not also fail without the faults.`;
    io.out.write(
      renderVerdict(
        "unknown",
        signal.aborted ? "shrinking was interrupted before it had reproduced the failure." : reason,
        paint,
      ),
    );
    return exitCode.unknown;
  }
  const path = resolveOutputPath(scenarioFileName(file));
  writeScenarioFile(io, path, file);
  if (signal.aborted)
    io.err.write("quorate: interrupted; the file has the smallest failing run found so far\n");
  io.out.write(
    flags.json ? `${printableJson(file, 2)}\n` : renderResult(io, file, path, flags, paint),
  );
  return exitCode.broken;
}

/**
 * Returns the failures that match `--case` and `--property`, nearest to the cause first. A failure
 * that is visible only in the system's log, and not to clients, comes last.
 */
const selectFailures = (
  { broken }: SeedLine,
  { case: caseName, property }: Flags,
): readonly Failure[] =>
  broken
    .filter((failure) => caseName === undefined || failure.case.endsWith(caseName))
    .filter(
      (failure) =>
        property === undefined || failure.property === resolveName(property, [failure.property]),
    )
    .sort((one, other) => logOnlyRank(one) - logOnlyRank(other));

const logOnlyRank = ({ property }: Failure): number =>
  Number(property === logOrderIsLinearizable.name);

/**
 * Returns the first failure that can be shrunk. Some cannot: a check that compares several cases,
 * for example, does not fail in a scripted run of one case.
 */
async function shrinkFirstPossible(
  io: Io,
  unit: Task,
  failures: readonly Failure[],
  signal: AbortSignal,
): Promise<ScenarioFile | undefined> {
  const interruption = new Int32Array(new SharedArrayBuffer(4));
  signal.addEventListener("abort", () => Atomics.store(interruption, 0, 1));
  const task = { ...unit, scenarios: io.scenarios.href, budget: defaultShrinkBudget, interruption };
  // Only an idle main thread can handle a signal.
  const pool = io.receivesSignals ? await openPool(1) : undefined;
  try {
    for (const each of failures) {
      const failure = { ...each, seed: unit.seed, includesLimits: true as const };
      const file = await shrinkOn(pool, { ...task, failure });
      if (file !== undefined || signal.aborted) return file;
    }
    return undefined;
  } finally {
    await pool?.destroy();
  }
}

function reportNothingToShrink(
  io: Io,
  origin: StoredVersion,
  { broken, verdict, evidence }: SeedLine,
  flags: Flags,
  paint: Paint,
): ExitCode {
  if (broken.length > 0) {
    const failingChecks = broken
      .map((failure) => `${failure.property} (${failure.case})`)
      .join(", ");
    const filter = flags.property ?? flags.case;
    throw new UsageError(
      `no failure on this seed matches "${filter}"; the failing checks are ${failingChecks}`,
    );
  }
  const sentence = `no check fails on this seed, so there is nothing to shrink.${describeUnchecked(evidence?.unchecked)}`;
  io.out.write(renderVerdict(verdict, printable(withVersionAdvice(origin, sentence)), paint));
  return exitCode[verdict];
}

function renderResult(
  io: Io,
  file: ScenarioFile,
  path: string,
  flags: Flags,
  paint: Paint,
): string {
  const replay = `replay: ${printable(formatStoredReplay(displayPath(io, path), file))}\n`;
  const reason = `${quoteCheckLabel(file.breaks.property, file.breaks.label)} fails: ${file.breaks.reason}.`;
  const verdictLine = renderVerdict("broken", printable(reason), paint);
  return `${flags.quiet ? "" : formatShrunkScenario(file)}${replay}${verdictLine}`;
}
