import test from "ava";
import { everySeedPasses } from "./every-seed-passes.ts";
import { afterAMinute, knownBugs, things } from "./known-bugs.test-helper.ts";

const options = { tables: [things], page: false, quiet: true } as const;

for (const [name, createProgram] of Object.entries(knownBugs)) {
  test.serial(
    `the defaults find ${name}, also after a sleep, and pass the fix [slow]`,
    async (t) => {
      for (const program of [createProgram(false), afterAMinute(createProgram(false))])
        await t.throwsAsync(everySeedPasses(program, options), {
          message: /^the bug\n.*\nThe program fails/s,
        });
      const { seeds, faults } = await everySeedPasses(createProgram(true), options);
      t.is(seeds, 100);
      t.true(faults["lose-response"]! > 0);
    },
  );
}
