import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import type { RunFile } from "../../formats/run-types.ts";
import { formatRunFile } from "../../run-store/run-file.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const released = (name: string) => new URL(`../../test/released/${name}`, import.meta.url);

/** Copies a stored run, as if its version had stored it with these changes. */
function copyRun(t: ExecutionContext, folder: string, changes: Partial<RunFile> = {}) {
  const cli = createTestCli(t).with({ scenarios });
  cpSync(released(folder), cli.directory, { recursive: true });
  const file = join(cli.directory, "config.json");
  const { checksum: _, ...run } = JSON.parse(readFileSync(file, "utf8"));
  writeFileSync(file, formatRunFile({ ...run, ...changes }));
  return cli;
}

test("a run shows its recorded result if its scenario or a setting is gone", async (t) => {
  for (const change of [
    { scenario: "gone.yaml" },
    { scenario: "leader-crash", changes: { gone: "1" } },
  ]) {
    const { code, out } = await copyRun(t, "fuzz-0.2.0/run", change).type("replay", ".", "--json");
    t.is(code, 1);
    t.like(JSON.parse(out), {
      identical: false,
      now: null,
      recordedResult: { verdict: "holds" },
      versions: { recorded: "0.2.0", recordedCommit: "eeed9ff7" },
    });
    t.regex(JSON.parse(out).sentence, /cannot run the file: .*gone.* Use version 0\.2\.0/);
  }
});

test("a run with a deleted setting opens, and a refusal names its version [check]", async (t) => {
  const { type } = copyRun(t, "0.9.0/run", { changes: { idleRouterFallback: "off" } });
  for (const [line, expected] of [
    ["replay .", 1],
    ["trace .", 0],
    ["film .", 254],
    ["shrink .", 254],
  ] as const) {
    const { code, out, err } = await type(...line.split(" "));
    t.is(code, expected, line);
    t.is(err.match(/\(commit 0b87992b4/g)?.length, 1, line);
    t.regex(out + err, /idleRouterFallback.* Use version 0\.9\.0 to repeat the run/, line);
  }
  for (const line of ["check .", "export . --to elle", "stored ."])
    t.is((await type(...line.split(" "))).code, 0, line);
});

test("advise names the version of a stored run once [check]", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  cpSync(released("0.4.0/template.json"), join(directory, "config.json"));
  const { code, err } = await type("advise", ".");
  t.is(code, 0, err);
  t.is(err.match(/note: quorate 0\.4\.0 \(commit ffbd44ee/g)?.length, 1);
});
