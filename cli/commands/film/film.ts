import { resolve } from "node:path";
import type { Command } from "commander";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { findHeadlineIncident, rankIncidents } from "../../../properties/outcome/incidents.ts";
import { applyDisplayNames } from "../../../properties/results/display-names.ts";
import { selectLeadCases } from "../../../properties/results/lead.ts";
import { renderAnimationPage } from "../../../reports/animation/animation-page.ts";
import {
  type AnimationInput,
  chooseBestAnimation,
} from "../../../reports/animation/animation-section.ts";
import { type RunOptions, type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { type SystemFlag, withSystemSuffix } from "../../catalog/system-suffix.ts";
import { toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { scratchFile } from "../../files/scratch-file.ts";
import { listInputPaths } from "../../formats/stored-inputs.ts";
import type { FaultFlags } from "../../options/fault-flags.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { seedHelp } from "../../options/seed.ts";
import { collect } from "../../options/settings.ts";
import { systemOption } from "../../options/system-flag.ts";
import { rejectVary } from "../../options/vary.ts";
import { type LoadFlags, withLoadFlags } from "../../options/workload/load-flags.ts";
import { exitCode } from "../../process/exit-code.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import { replaceOutputFile } from "../../run-store/existing-files.ts";
import { appendPageHash } from "../../run-store/output-record.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { selectCase } from "../export/content.ts";
import { repeatExactly } from "../replay/replay-run.ts";
import {
  readStoredArgument,
  type StoredArgument,
  scenarioOption,
} from "../replay/stored-argument.ts";
import { readRequest } from "../run/run-request.ts";

interface Flags extends LoadFlags, FaultFlags, SystemFlag {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly case?: string;
  readonly incident?: string;
  readonly out?: string;
  readonly workload?: string;
}

/** `quorate film`: writes an animation of the key steps of a run, for a class or a presentation. */
export const filmCommand: CommandFactory = (io, done) =>
  withLoadFlags(
    createCommand(io, "film", "write a step-by-step, full-screen animation of a run")
      .argument(
        "<scenario>",
        "a scenario name from `quorate list`, a scenario file, or a run's folder or report",
      )
      .option("--seed <n>", seedHelp)
      .option("--case <name>", "the case to animate; default the headline's")
      .option("--incident <id>", "the incident to animate, such as outage-2; default the main one")
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--out <file>", "write the page to this file; default <scenario>-film.html")
      .option("--faults <which>", "none, random, random:3 or a file, as in the run to animate")
      .option("--workload <file>", "for a stored run: your copy of its request log")
      .addOption(scenarioOption())
      .addOption(systemOption()),
  )
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate film leader-election --seed 7",
        output: [
          "How a follower took over after the leader crashed · leader crash",
          "1  write: …",
          "…",
          "film: leader-election-film.html",
        ],
      }),
    )
    .action(async (name: string, flags: Flags, command: Command) => {
      const stored = readStoredArgument(io, command, ["case", "incident", "out", "workload"]);
      const { scenario, output } = await (stored
        ? runStored(io, stored, flags)
        : runNamed(io, name, flags));
      // The name in a received run must not choose the directory.
      const stem = stored ? toFileNamePart(scenario.name) : scenario.name;
      const chosen = selectAnimation(output, scenario, flags);
      const file = resolve(io.directory, flags.out ?? `${stem}-film.html`);
      const paths = listInputPaths(scenario, stored?.run ?? {});
      const result = shortenPaths(output.recording.result, io.directory, paths);
      const html = renderAnimationPage({ ...output.recording, result }, chosen);
      replaceOutputFile(io, file, [appendPageHash(html)]);
      const { title, steps } = chosen.animation;
      const lines = [
        title +
          nameOtherIncident(output, chosen) +
          (chosen.caseName ? ` · ${chosen.caseName}` : ""),
        ...steps.map((step, index) => `${index + 1}  ${step.name}: ${step.text}`),
      ].map((line) => applyDisplayNames(line, output.recording.cases));
      lines.push(`film: ${displayPath(io, file)}`);
      io.out.write(lines.map((line) => `${printable(line)}\n`).join(""));
      done(exitCode.holds);
    });

/** An animation must not be mistaken for that of the case's main incident. */
function nameOtherIncident({ recording }: RunOutput, { animation }: AnimationInput): string {
  const { films = {}, result } = recording.cases.find(({ film }) => film === animation)!;
  const [, ...others] = rankIncidents(result);
  const other = others.find(({ id }) => films[id] === animation);
  return other ? ` (${other.id})` : "";
}

async function runStored(io: Io, stored: StoredArgument, { incident }: Flags) {
  const { request, output } = await repeatExactly(io, stored, incident);
  return { scenario: request.scenario, output };
}

async function runNamed(io: Io, name: string, flags: Flags) {
  if (flags.workload !== undefined)
    throw new UsageError(`--workload applies only to a stored run, and ${name} is not one`);
  const source = await findScenario(io, withSystemSuffix(name, flags), getLoadOptions(flags));
  rejectVary("film", source, flags);
  const { scenario, parameters } = readRequest(io, source, {
    ...flags,
    report: false,
    color: false,
  });
  return {
    scenario,
    output: run(scenario, {
      seed: parameters.seed,
      settings: parameters.changes,
      incident: flags.incident,
    }),
  };
}

function run(
  scenario: Scenario,
  options: Pick<RunOptions, "seed" | "settings" | "incident">,
): RunOutput {
  try {
    return runScenario(scenario, {
      ...options,
      mode: "fast",
      record: true,
      scratch: scratchFile(),
    });
  } catch (error) {
    throw new OwnCrash(error, `npx quorate film ${scenario.name} --seed ${options.seed}`);
  }
}

function selectAnimation(
  { recording }: RunOutput,
  { name }: Scenario,
  { case: caseName, incident }: Flags,
): AnimationInput {
  const { cases, result: run } = recording;
  const named = selectCase(run.cases, caseName, run.lead);
  const chosen = cases.filter(({ result }) => caseName === undefined || result.name === named.name);
  const ids = [
    ...new Set(chosen.flatMap(({ result }) => result.facts.incidents ?? []).map(({ id }) => id)),
  ];
  if (incident !== undefined && !ids.includes(incident)) {
    const hint = ids.length > 0 ? didYouMean(incident, ids) : ": the run has no incidents";
    throw new UsageError(`unknown incident "${incident}" in ${name}${hint}`);
  }
  const candidates = chosen.filter(({ films }) => incident === undefined || films?.[incident]);
  const main = findHeadlineIncident(run)?.caseIndex ?? (incident ? selectLeadCases(run)[0]! : -1);
  const preferred = candidates.find((each) => each === cases[main] && each.film);
  const animation = chooseBestAnimation(cases, run.lead, preferred ? [preferred] : candidates);
  if (animation !== undefined) return animation;
  if (incident !== undefined)
    throw new UsageError(`${incident} has no request or failover to animate`);
  throw new UsageError(
    `${name} has nothing to animate: expected a scenario in which clients read or write items`,
  );
}
