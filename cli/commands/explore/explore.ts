import { Option } from "commander";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { Field } from "../../../reports/summary/layout.ts";
import { type Exploration, explore } from "../../../scenarios/engine/model-checker/explore.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { parameterOption } from "../../options/parameter-flag.ts";
import { collect } from "../../options/settings.ts";
import { rejectVary } from "../../options/vary.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  createPaint,
  getOutputWidth,
  renderFields,
  renderVerdict,
} from "../../terminal/terminal.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import {
  countMachines,
  type ExploreFlags,
  type ExploreRequest,
  readExploration,
} from "./explore-request.ts";

/**
 * `quorate explore`: model-checks a small replica group by trying every event ordering, and reports
 * the shortest one that fails.
 */
export const exploreCommand: CommandFactory = (io, done) =>
  createCommand(io, "explore", "try every event ordering in a small replica group, up to a bound")
    .argument("<scenario>", "a scenario with one DynamoDB replication group, or a protocol file")
    .optionsGroup("Options:")
    .option("--machines <n>", "replicas, one per machine; default 3, or your protocol's topology")
    .option(
      "--operations <n>",
      "number of puts and strong gets on one key; default 2, or 3 for your protocol",
    )
    .option(
      "--writes <n>",
      "for your protocol, how many operations are puts; default half, rounded down",
    )
    .option(
      "--delays <n|any>",
      "maximum number of link or disk stalls; default any, or 2 for your protocol",
    )
    .option("--firings <n>", "maximum total number of timer firings; default 1")
    .option("--crashes <n>", "maximum total number of machine crashes; default 0")
    .option("--drops <n>", "maximum number of lost messages; default 0")
    .option("--bug <name>", "enable an injected bug; same as --set bug=<name>")
    .option("--set <name=value>", "change a setting; may be repeated", collect)
    .addOption(parameterOption())
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .optionsGroup("Advanced options:")
    .option("--depth <n>", "maximum number of steps from the initial state; default no limit")
    .option("--states <n>", "stop after this many states; default 20000000")
    .addOption(
      new Option("--order <word>", "the delivery order of messages between two machines")
        .choices(["sent", "any"])
        .default("sent"),
    )
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText("after", searchDescription)
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate explore leader-crash --operations 2 --firings 0 --crashes 1",
          output: ["…", "bound     completed", "…", "verdict: holds — …"],
        },
        {
          command: "npx quorate explore leader-crash --bug ack-before-persist --quiet",
          output: ["verdict: broken — acknowledged-is-durable is violated after 4 steps: …"],
        },
      ),
    )
    .action(async (name: string, flags: ExploreFlags) => {
      const scenario = await findScenario(io, name, {
        usedKeys: ["systems", "cases", "settings", "topology"],
        fileTables: flags.fileTables,
      });
      rejectVary("explore", scenario, flags);
      done(runExploration(io, readExploration(scenario, flags)));
    });

const searchDescription = `
The search starts from an idle system (for DynamoDB, one with a leader). It then tries every order
of message deliveries, disk writes, timers, crashes, restarts and requests from two clients. All
machines share one clock. When a timer fires, the clock advances to that timer's earliest allowed
time, so timers may fire late but never early, and clocks do not drift. Responses to clients and
disk page reads complete immediately.`;

function runExploration(io: Io, request: ExploreRequest): ExitCode {
  const { group, options, flags } = request;
  const startTime = io.now().getTime();
  let exploration: Exploration;
  try {
    exploration = explore(group, options, ({ states, depth, left }) => {
      const statesPerSecond = (states / Math.max(1, io.now().getTime() - startTime)) * 1_000;
      io.showProgress?.(
        `${countText(states)} states, depth ${depth}, ${countText(left)} left at this depth, ${countText(statesPerSecond)} states/s`,
      );
    });
  } catch (error) {
    throw new OwnCrash(error, request.replay);
  } finally {
    io.showProgress?.();
  }
  const { unchecked = request.unchecked } = exploration;
  if (unchecked !== undefined) exploration = { ...exploration, unchecked };
  io.out.write(
    flags.json
      ? `${printableJson(explorationToJson(request, exploration), 2)}\n`
      : renderText(io, request, exploration),
  );
  return exitCode[computeVerdict(exploration)];
}

/** The verdict is unknown if the search stopped at a limit or checked nothing. */
const computeVerdict = ({ broken, stoppedBy, unchecked }: Exploration): Verdict => {
  if (broken !== undefined) return "broken";
  return stoppedBy === undefined && unchecked === undefined ? "holds" : "unknown";
};

function explorationToJson(request: ExploreRequest, exploration: Exploration) {
  const { scenario, group, options, changes, replay } = request;
  const { operations, bounds, order } = options;
  const { states, transitions, depth, stoppedBy, localStates, marks, broken } = exploration;
  return {
    verdict: computeVerdict(exploration),
    sentence: describeVerdict(exploration, request),
    scenario,
    generatedFrom: request.generatedFrom,
    machines: countMachines(group),
    operations,
    writes: options.writes,
    skippedInvariants: group.deployment?.skippedInvariants,
    bounds,
    order,
    changes,
    completed: broken === undefined && stoppedBy === undefined,
    stoppedBy: broken === undefined ? (stoppedBy ?? null) : "broken promise",
    states,
    transitions,
    depth,
    localStates,
    marks,
    broken: broken ?? null,
    replay,
  };
}

function renderText(io: Io, request: ExploreRequest, exploration: Exploration): string {
  const paint = createPaint(io.out, io, request.flags.color);
  const verdict = computeVerdict(exploration);
  const verdictLine = renderVerdict(
    verdict,
    printable(describeVerdict(exploration, request)),
    paint,
  );
  if (request.flags.quiet) return verdictLine;
  const counts = renderFields(listSummaryFields(request, exploration), getOutputWidth(io.out));
  const counterexample =
    exploration.broken === undefined ? "" : `\n${formatSteps(exploration.broken.steps)}\n`;
  return `${counts}${counterexample}replay: ${request.replay}\n${verdictLine}`;
}

function listSummaryFields(
  { scenario, generatedFrom, group, options }: ExploreRequest,
  exploration: Exploration,
): readonly Field[] {
  const { operations, bounds, order } = options;
  const { states, transitions, depth, localStates, marks } = exploration;
  const writes = options.writes === undefined ? "" : ` (${countOf(options.writes, "write")})`;
  const delays = bounds.delays === undefined ? "" : `, ${countOf(bounds.delays, "delay")}`;
  return [
    [
      "explored",
      `${scenario}: ${countOf(countMachines(group), "machine")}, ${countOf(operations, "operation")}${writes}`,
    ],
    ...(generatedFrom === undefined
      ? []
      : [
          [
            "system",
            `the machines and settings of seed ${generatedFrom} of \`quorate fuzz\``,
          ] as const,
        ]),
    [
      "within",
      `${countOf(bounds.firings, "timer firing")}, ${countOf(bounds.crashes, "crash", "crashes")}, ${countOf(bounds.losses, "lost message")}${delays}; messages in ${order === "sent" ? "the order sent" : "any order"}`,
    ],
    ["bound", describeBound(exploration)],
    [
      "states",
      `${countText(states)} distinct, combining ${countText(localStates)} single-replica states`,
    ],
    ...(marks.length === 0 ? [] : [["reached", marks.join(", ")] as const]),
    ["steps", `${countText(transitions)} tried, maximum depth ${countText(depth)}`],
  ];
}

function describeBound({ broken, stoppedBy }: Exploration): string {
  if (broken !== undefined) return "not completed: a check failed";
  if (stoppedBy === undefined) return "completed";
  return `not completed: stopped by --${stoppedBy}`;
}

/** Formats the numbered steps, each followed by its effects. */
function formatSteps(steps: readonly (readonly string[])[]): string {
  const indent = " ".repeat(32);
  return steps
    .flatMap(([head = "", ...effectLines], index) => [
      `${String(index + 1).padStart(3)}  ${head}`,
      ...effectLines.map((line) => `${indent}${line}`),
    ])
    .map((line) => `${printable(line)}\n`)
    .join("");
}

function describeVerdict(
  { broken, stoppedBy, states, unchecked }: Exploration,
  { group, skipped: expectations }: ExploreRequest,
): string {
  if (broken !== undefined) {
    const { property, reason, steps } = broken;
    return `${property} is violated after ${countOf(steps.length, "step")}: ${reason}.`;
  }
  const noFailureText = `no check fails in any of ${countOf(states, "state")}`;
  if (stoppedBy !== undefined)
    return `${noFailureText}, but the search is incomplete: it reached the --${stoppedBy} limit.`;
  if (unchecked !== undefined) return `${noFailureText}, but ${unchecked}.`;
  const skipped = group.deployment?.skippedInvariants.map((name) => `, not ${name}`).join("");
  const scope = skipped === undefined ? "" : ` Only linearizability was checked${skipped}.`;
  return `${noFailureText}, which are all the states within the bound.${scope}${describeUnchecked(expectations)}`;
}
