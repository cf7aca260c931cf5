/**
 * Compares the simulated database with real PostgreSQL and MySQL servers. At every isolation level,
 * random schedules of two or three transactions must give the same responses, waits and final rows.
 */

import test from "ava";
import seedrandom from "seedrandom";
import { type Engine, isolationLevels } from "./isolation.ts";
import { serverPrograms, startReal } from "./real-servers.test-helper.ts";
import { type Played, play } from "./schedule.test-helper.ts";

const schedules = 100;

/**
 * Generates a schedule such as "r1(x) w2(y+7) c1 a2": one to three statements per transaction, then
 * a commit or occasionally an abort.
 */
function randomSchedule(random: () => number): string {
  const below = (count: number): number => Math.floor(random() * count);
  const oneOf = <T>(list: readonly T[]): T => list[below(list.length)]!;
  const transactions = Array.from({ length: 2 + below(2) }, (_, place) => {
    const number = place + 1;
    const statements = Array.from({ length: 1 + below(3) }, () => {
      const [row, value] = [oneOf(["x", "y"]), 10 + below(90)];
      const verbs = [`r#(${row})`, "r#(all)", `f#(${row})`, `w#(${row}=${value})`];
      return oneOf([...verbs, `w#(${row}+${value})`]).replace("#", `${number}`);
    });
    return [...statements, `${below(7) === 0 ? "a" : "c"}${number}`];
  });
  const steps: string[] = [];
  for (;;) {
    const left = transactions.filter(({ length }) => length > 0);
    if (left.length === 0) return steps.join(" ");
    steps.push(oneOf(left).shift()!);
  }
}

const failures = ["waits", "deadlock", "serialization-failure", "transaction-aborted"];

/**
 * Returns each transaction's responses in order, normalized because the simulated database returns
 * the new value for a write and nothing for an abort.
 */
function groupResponses({ told, rows }: Played): unknown {
  const answers = told
    .filter((line) => !line.startsWith("a"))
    .map((line) => {
      const [step, answer] = line.split(" ") as [string, string];
      const isOfWrite = step.startsWith("w") && !failures.includes(answer);
      return { transaction: step[1], line: isOfWrite ? `${step} done` : line };
    });
  const each = ["1", "2", "3"].map((number) =>
    answers.filter(({ transaction }) => transaction === number).map(({ line }) => line),
  );
  return { each, rows: Object.entries(rows).sort() };
}

const hasDeadlock = ({ told }: Played): boolean => told.some((line) => line.endsWith("deadlock"));

for (const engine of Object.keys(isolationLevels) as Engine[]) {
  test(`random schedules give the same results as a real server (${engine}) [needs ${serverPrograms[engine]}]`, async (t) => {
    const server = await startReal(engine);
    t.teardown(() => server.stop());
    const random = seedrandom("schedules");
    const drawn = Array.from({ length: schedules }, () => randomSchedule(random));
    for (const level of Object.keys(isolationLevels[engine])) {
      const others = await Promise.all(
        drawn.map(async (schedule) => {
          const real = await server.play(level, schedule);
          // Steps are 1 ms apart, so that PostgreSQL transactions check for deadlocks in the order
          // in which they started waiting.
          const simulated = play(`${engine} ${level}`, `${schedule.replaceAll(" ", " +1 ")} +3000`);
          const isAlike =
            JSON.stringify(groupResponses(real)) === JSON.stringify(groupResponses(simulated));
          if (isAlike) return 0;
          // The deadlock victim depends on InnoDB's lock counting and on PostgreSQL's timing.
          if (hasDeadlock(real) && hasDeadlock(simulated)) return 1;
          t.deepEqual(groupResponses(simulated), groupResponses(real), `${level}: ${schedule}`);
          return 1;
        }),
      );
      const count = others.reduce<number>((sum, other) => sum + other, 0);
      t.true(count <= schedules / 50, `${level}: ${count} end otherwise`);
    }
    t.log(`${schedules} schedules at each level, on ${server.version}`);
  });
}
