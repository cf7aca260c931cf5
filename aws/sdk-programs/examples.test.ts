/**
 * Runs the examples in `docs/your-own-code/` as a package user would. Each must find its bug, and
 * its fix must pass.
 */

import { copyFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import { consumer } from "../../scenarios/engine/testing/consumer.test-helper.ts";

const examples = fileURLToPath(new URL("../../docs/your-own-code/", import.meta.url));
const files = readdirSync(examples).filter((name) => name.endsWith(".js"));

for (const file of files.filter((name) => name.endsWith(".test.js"))) {
  test.serial(`${file} finds its bug within 100 seeds, and the fix passes [slow]`, (t) => {
    const { directory, run } = consumer(t);
    for (const each of files) copyFileSync(join(examples, each), join(directory, each));
    const { status, printed } = run(file);
    t.is(status, 0, printed);
    t.regex(printed, /# pass [23]\n/);
  });
}
