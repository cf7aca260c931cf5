import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function runCommand(t: ExecutionContext, command: string) {
  const cli = createTestCli(t);
  writeFileSync(
    join(cli.directory, "f.yaml"),
    `systems: [mongodb]
settings: { readPreference: secondary, maxApplyDelay: 300ms }
workload: { rate: 20/s, keys: 2 }
duration: 2s`,
  );
  const [name, ...flags] = command.split(" ");
  const { code, out, err } = await cli.type(name!, "f.yaml", ...flags, "--jobs", "1");
  return { code, text: `${out}${err}`.replace(/\s+/g, " ") };
}

for (const command of [
  "run --seed 1 --no-report",
  "run --seeds 1..2 --vary readPreference=primary,secondary",
  "sweep --seeds 1..2",
  "compare --seed 1 --no-report",
]) {
  test(`${command} rejects a read preference that no read follows [check]`, async (t) => {
    t.is((await runCommand(t, command)).code, 0);
    const { code, text } = await runCommand(t, `${command} --reads strong`);
    t.is(code, 254, text);
    t.regex(text, /readPreference=secondary has no effect/);
  });
}

test("a preset keeps the read level of the workload that it replaces [slow]", async (t) => {
  const command = "run --seed 1 --no-report --workload preset:ycsb-a --scale 0.05";
  const { code, text } = await runCommand(t, command);
  t.is(code, 0, text);
  t.regex(text, /MongoDB \(majority writes, local reads\)/);
});
