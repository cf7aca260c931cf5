import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../commands.test-helper.ts";

test("a misspelled key gets the same error if a control is set", async (t) => {
  const cli = createTestCli(t);
  const controls = "controls: { lease: { set: leaderLease, values: [1s, 4s] } }";
  writeFileSync(
    join(cli.directory, "typo.yaml"),
    `systems: dynamodb\ndurration: 5s\n${controls}\n`,
  );
  const err = 'quorate: typo.yaml:2:1: unknown key "durration": did you mean duration?\n';
  for (const flags of [[], ["--set", "lease=4s"], ["--vary", "lease=1s,4s"]])
    t.like(await cli.type("run", "typo.yaml", ...flags), { code: 254, err });
});

test("a folder gets a pattern for its files, and --watch is not mistaken for --batch", async (t) => {
  const cli = createTestCli(t);
  mkdirSync(join(cli.directory, "suite"));
  for (const name of ["suite", "suite/"]) {
    const { code, err } = await cli.type("run", name);
    t.is(code, 254);
    t.true(err.endsWith(`as in ${join("suite", "*.yaml")}\n`), err);
  }
  t.regex((await cli.type("run", "suite", "--watch")).err, /--help-all` lists the options/);
});
