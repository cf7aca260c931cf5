import { setTimeout as sleep } from "node:timers/promises";
import test from "ava";
import { crash } from "../../sim/faults/crash.ts";
import { ms } from "../../sim/kernel/time.ts";
import type { ProgramFault } from "../calls/call-fault.ts";
import { everySeedPasses } from "./every-seed-passes.ts";
import { connect, things } from "./known-bugs.test-helper.ts";
import type { Program } from "./run-program.ts";

const run = (program: Program, ...faults: ProgramFault[]) =>
  everySeedPasses(program, { tables: [things], seeds: 1, faults, page: false, quiet: true });
const down = (machine: string, from: number, until: number) =>
  crash({ machine, from: ms(from), until: ms(until) });
const get = { TableName: "things", Key: { id: "a" } };

test.serial(
  "a process waits for its machine, and an outer clock does not wake it after a crash",
  async (t) => {
    let events: string[] = [];
    const program: Program = async ({ process, clock }) => {
      events = [];
      const start = clock.now();
      await sleep(10);
      await process("worker", async () => {
        events.push(`start ${Math.round(clock.now() - start)}`);
        await clock.sleep(100);
        events.push("end");
      });
      await sleep(200);
    };
    await run(program, down("worker", 5, 20), down("worker", 50, 51));
    t.deepEqual(events, ["start 20", "start 51", "end"]);
  },
);

test.serial(
  "processes may be many, reuse names, and have the names of zones and machines",
  async (t) => {
    const many = Array.from({ length: 20 }, (_, index) => `p${index}`);
    const names = [
      "a",
      "process-a",
      "storage-a-1",
      "program",
      "a",
      "with space/and slash",
      ...many,
    ];
    const program: Program = async (world) => {
      const work = (name: string) => world.process(name, () => connect(world).get(get));
      await Promise.all(names.map(work));
      await work("a");
    };
    const fault = { kind: "crash-process", at: "before-request", ms: 5, call: 3 } as const;
    t.like(await run(program, { ...fault, process: "a" }), {
      calls: names.length + 2,
      faults: { "crash-process": 1 },
    });
  },
);

test.serial("a crash restarts the only process, at every stage of its call", async (t) => {
  const expected = { "before-request": 1, "before-response": 1, "after-response": 2 };
  for (const at of ["before-request", "before-response", "after-response"] as const) {
    let counts = { starts: 0, responses: 0 };
    const program: Program = (world) => {
      counts = { starts: 0, responses: 0 };
      return world.process("worker", async () => {
        counts.starts += 1;
        await connect(world).get(get);
        counts.responses += 1;
        await sleep(1);
      });
    };
    await run(program, { kind: "crash-process", at, ms: 1, process: "worker", call: 1 });
    t.deepEqual(counts, { starts: 2, responses: expected[at] });
  }
});

test.serial(
  "a pause stops the timers of the process, and does not count toward atMost",
  async (t) => {
    let elapsed = 0;
    const program: Program = (world) =>
      world.process("worker", async () => {
        const start = Date.now();
        const timer = sleep(100).then(() => Date.now() - start);
        [elapsed] = await Promise.all([timer, connect(world).get(get)]);
      });
    const faults = [
      {
        kind: "pause-process",
        at: "before-response",
        ms: 3_000,
        process: "worker",
        call: 1,
      } as const,
    ];
    await everySeedPasses(program, {
      tables: [things],
      seeds: 1,
      faults,
      atMost: "1s",
      quiet: true,
    });
    t.true(elapsed >= 3_000 && elapsed < 3_100, `${elapsed}`);
  },
);
