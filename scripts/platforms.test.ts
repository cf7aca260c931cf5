import { spawnSync } from "node:child_process";
import { closeSync, globSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import { installedPackage, root } from "./paths.js";
import { findWindowsNode } from "./requirements.js";

const cwd = fileURLToPath(root);

test("Windows writes the same files as Linux [needs package] [needs wine] [needs windows-node]", (t) => {
  t.timeout(600_000);
  const folder = mkdtempSync(join(tmpdir(), "quorate-wine-"));
  // Wine 8 claims to be Windows 7, on which Node does not start.
  const env = { ...process.env, WINEPREFIX: join(folder, "prefix"), NODE_SKIP_PLATFORM_CHECK: "1" };
  t.teardown(() => {
    spawnSync("wineserver", ["-k"], { env });
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  const check = (program: string, ...args: string[]) => {
    // Wine's services would keep a pipe open.
    const log = openSync(join(folder, "log"), "w");
    const { status } = spawnSync(program, args, { cwd, env, stdio: ["ignore", log, log] });
    closeSync(log);
    const printed = readFileSync(join(folder, "log"), "utf8");
    t.is(status, 0, printed);
    return printed;
  };
  const script = ["scripts/check-platform.js", join(installedPackage!, "../..")];
  const [linux, windows] = [join(folder, "linux.txt"), join(folder, "windows.txt")];
  t.notRegex(check(process.execPath, ...script, linux), /skipped/);
  t.regex(check("wine", findWindowsNode()!, ...script, windows, linux), /passed: they equal/);
});

test("actionlint accepts the workflows [needs actionlint]", (t) => {
  const workflows = globSync(".github/workflows/*.yml", { cwd });
  t.not(workflows.length, 0);
  const { status, stdout, stderr } = spawnSync("actionlint", workflows, { cwd, encoding: "utf8" });
  t.is(status, 0, stdout + stderr);
});

test("a checkout has LF line ends, whatever core.autocrlf says [needs git]", (t) => {
  const args = ["-c", "core.autocrlf=true", "cat-file", "--filters", "HEAD:README.md"];
  t.regex(spawnSync("git", args, { cwd, encoding: "utf8" }).stdout, /^# Quorate\n/);
});
