import { tool, version } from "../../../scenarios/engine/runner/version.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import {
  type Engine,
  engines,
  isolationLevels,
  resolveIsolation,
} from "../../../sim/systems/relational/isolation.ts";
import { parseRows, parseSchedule } from "../../../sim/systems/relational/schedules/notation.ts";
import { playSchedule } from "../../../sim/systems/relational/schedules/player.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError, withRangeErrorsAsUsage } from "../../process/usage-error.ts";
import { printableJson } from "../../terminal/printable.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { renderLevels, renderTimeline, runToJson, type ScheduleRun } from "./schedule-output.ts";

interface Flags {
  readonly system?: string;
  readonly isolation?: string;
  readonly rows?: string;
  readonly json?: true;
}

const defaultRows = "x=10,y=20";

const notation = `
Steps, for transaction 1 and a table t (k PRIMARY KEY, v):
  r1(x)    r1(all)             SELECT
  f1(x)    f1(all)             SELECT ... FOR UPDATE
  w1(x=5)  w1(x+5)  w1(all+5)  UPDATE
  i1(z=5)                      INSERT
  d1(x)    d1(all)  d1(20)     DELETE by key, all rows, or by value
  c1       a1                  COMMIT, ROLLBACK
  +51s                         let time pass`;

/** `quorate schedule`: plays interleaved SQL transactions on the simulated relational database. */
export const scheduleCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "schedule",
    "run SQL transactions step by step on simulated PostgreSQL or MySQL",
  )
    .argument("<steps...>", 'the schedule, in quotes, such as "r1(x) w2(x=5) c2 c1"')
    .option("--system <name>", "postgres or mysql; default both")
    .option(
      "--isolation <level>",
      "an isolation level, such as repeatable-read; default all levels",
    )
    .option("--rows <rows>", `the initial rows, or none; default ${defaultRows}`)
    .option("--json", "print only one JSON document on standard output")
    .addHelpText("after", notation)
    .addHelpText(
      "after",
      formatExamples({
        command:
          'npx quorate schedule "r1(x) w2(x=5) c2 w1(x+1) c1" --system postgres --isolation repeatable-read',
        output: [
          "PostgreSQL, repeatable-read, starting with x=10,y=20",
          "…",
          "w1(x+1)  UPDATE t SET v = v + 1 WHERE k = 'x'  serialization-failure",
          "…",
          "final rows: x=5,y=20",
        ],
      }),
    )
    .action((words: readonly string[], flags: Flags) => {
      const { steps, rows, systems } = readRequest(words.join(" "), flags);
      const runsBySystem = systems.map((engine) =>
        (flags.isolation === undefined
          ? Object.keys(isolationLevels[engine])
          : [flags.isolation]
        ).map(
          (isolation): ScheduleRun => ({
            engine,
            isolation,
            steps,
            initialRows: [...rows],
            ...playSchedule(steps, { engine, isolation, rows }),
          }),
        ),
      );
      if (flags.json) {
        const document = {
          tool,
          version,
          steps: steps.map(({ text }) => text),
          initialRows: Object.fromEntries(rows),
          runs: runsBySystem.flat().map(runToJson),
        };
        io.out.write(`${printableJson(document, 2)}\n`);
      } else {
        const render = (runs: readonly ScheduleRun[]): string =>
          runs.length === 1 ? renderTimeline(runs[0]!) : renderLevels(runs);
        io.out.write(runsBySystem.map(render).join("\n"));
      }
      done(exitCode.holds);
    });

function readRequest(schedule: string, flags: Flags) {
  return withRangeErrorsAsUsage(() => {
    const systems = flags.system === undefined ? engines : [findEngine(flags.system)];
    for (const engine of systems) resolveIsolation(engine, flags.isolation);
    return { steps: parseSchedule(schedule), rows: parseRows(flags.rows ?? defaultRows), systems };
  });
}

function findEngine(name: string): Engine {
  const engine = name === "postgres" ? "postgresql" : engines.find((each) => each === name);
  if (engine !== undefined) return engine;
  throw new UsageError(
    `schedule does not support the system "${name}"${didYouMean(name, ["postgres", "mysql"])}`,
  );
}
