import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import test from "ava";
import { cacheArguments } from "../../../scripts/node-arguments.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { runChild } from "./child-process.ts";

test("a command gets exactly the given environment [needs linux]", async (t) => {
  const environment = { PATH: "/nowhere" };
  const { output } = await runChild([process.execPath, "-p", "JSON.stringify(process.env)"], {
    directory: createTestCli(t).directory,
    environment,
    timeoutMs: 60_000,
    interrupt: new AbortController().signal,
  });
  t.deepEqual(JSON.parse(output), environment);
});

test("stopping a command ends a descendant in another process group [needs bash]", async (t) => {
  const { directory } = createTestCli(t);
  const beats = join(directory, "beats");
  const interrupt = new AbortController();
  const script = "set -m; (trap '' TERM; while echo >>beats; do sleep 0.05; done) & wait";
  const result = runChild(["bash", "-c", script], {
    directory,
    environment: { PATH: process.env.PATH },
    timeoutMs: 60_000,
    interrupt: interrupt.signal,
  });
  while (!existsSync(beats)) await sleep(10);
  interrupt.abort();
  await result;
  const before = readFileSync(beats, "utf8");
  await sleep(300);
  t.is(readFileSync(beats, "utf8"), before);
});

test("with stubs of Windows' programs, npm.cmd starts and a timeout kills its tree [needs sh]", (t) => {
  const { directory } = createTestCli(t);
  const stubs = {
    "npm.CMD": "@echo off",
    "cmd.exe": '#!/bin/sh\necho "$@" >started; exec sleep 60',
    taskkill: '#!/bin/sh\nuntil [ -s started ]; do sleep 0.05; done; echo "$@" >killed; kill $2',
  };
  for (const [name, text] of Object.entries(stubs))
    writeFileSync(join(directory, name), text, { mode: 0o755 });
  const script = `Object.defineProperty(process, "platform", { value: "win32" });
    const { runChild } = await import("${new URL("child-process.ts", import.meta.url)}");
    const interrupt = new AbortController().signal;
    const options = { directory: ".", environment: process.env, timeoutMs: 1, interrupt };
    await runChild(["nosuchcommand"], options).catch(({ message }) => console.error(message));
    await runChild(["npm", "test"], options);`;
  const { status, stderr } = spawnSync(
    process.execPath,
    [...cacheArguments, "--input-type=module", "-e", script],
    { cwd: directory, env: { PATH: `${directory}:${process.env.PATH}` }, timeout: 50_000 },
  );
  t.is(status, 0, String(stderr));
  t.regex(String(stderr), /"nosuchcommand": command not found/);
  t.regex(readFileSync(join(directory, "started"), "utf8"), /\/c .*npm\.CMD.*test/);
  t.regex(readFileSync(join(directory, "killed"), "utf8"), /^\/pid \d+ \/t \/f$/m);
});
