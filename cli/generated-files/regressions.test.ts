/** Generated files that found a defect. Each is named DESCRIPTION.SEED.yaml. */

import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { parse } from "yaml";
import { createTestCli } from "../commands.test-helper.ts";
import { checkFile } from "./check-file.test-helper.ts";

const folder = new URL("regressions/", import.meta.url);

for (const name of readdirSync(folder)) {
  test(`${name} passes the oracles [long]`, async (t) => {
    const file = parse(readFileSync(new URL(name, folder), "utf8"));
    const seed = Number(name.split(".")[1]);
    t.deepEqual(await checkFile(createTestCli(t), file, seed), { failures: [] });
  });
}
