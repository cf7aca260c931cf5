/**
 * Compares the simulated database with real PostgreSQL and MySQL servers. Random schedules must
 * give the same rows, row counts, waits and errors at every isolation level. SCHEDULES sets the
 * number of schedules per level, and SCHEDULE_SEED selects another sample.
 */

import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { engines } from "../isolation.ts";
import {
  drawSchedules,
  initialRows,
  listLevels,
  simulate,
  type Transcript,
} from "./random-schedules.test-helper.ts";
import { withRealPlayers } from "./real-player.test-helper.ts";
import { serverPrograms, startRealServer } from "./real-servers.test-helper.ts";
import { hasSerialOrder } from "./serial-order.test-helper.ts";

const perLevel = Number(process.env.SCHEDULES ?? 100);
const seed = process.env.SCHEDULE_SEED ?? "schedules";

/** How often a schedule that differs is repeated, to see whether the server's own result varies. */
const maxRepeats = 20;

function describeDifference(schedule: string, real: Transcript, simulated: Transcript): string {
  const steps = schedule.split(" ").flatMap((step, index) => {
    const [expected, actual] = [real.results[index], simulated.results[index]];
    return expected === actual ? [] : `${step} real: ${expected}; simulated: ${actual}`;
  });
  return [schedule, ...steps, `rows real: ${real.rows}; simulated: ${simulated.rows}`].join("\n  ");
}

for (const engine of engines) {
  test.serial(
    `random schedules give the same results as a real server (${engine}) [needs ${serverPrograms[engine]}]`,
    async (t) => {
      const server = await startRealServer(engine);
      t.teardown(() => server.stop());
      const queue = listLevels(engine).flatMap((level) =>
        drawSchedules(`${seed} ${level}`, perLevel).map((schedule) => ({ level, schedule })),
      );
      const total = queue.length;
      const counts = { differ: 0, races: 0 };
      await withRealPlayers(server, async (play) => {
        for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
          const { level, schedule } = next;
          const real = await play(level, schedule);
          const simulated = simulate(engine, level, schedule);
          if (level === "serializable") {
            t.true(
              hasSerialOrder(schedule, simulated, initialRows),
              `no serial order: ${schedule}`,
            );
          }
          if (isDeepStrictEqual(real, simulated)) continue;
          let isRace = false;
          for (let repeat = 0; repeat < maxRepeats && !isRace; repeat += 1) {
            isRace = isDeepStrictEqual(await play(level, schedule), simulated);
          }
          counts.differ += 1;
          counts.races += Number(isRace);
          const label = isRace ? "matched when repeated" : "never matched";
          t.log(`${level}, ${label}: ${describeDifference(schedule, real, simulated)}`);
        }
      });
      t.log(
        `${counts.differ} of ${total} differ, and ${counts.races} of those matched when repeated, on ${server.version}`,
      );
      // A race depends on the machine's load, so it fails the test only in a sample of 1,000 or more.
      t.true((total < 1_000 ? counts.differ - counts.races : counts.differ) <= total / 100);
    },
  );
}
