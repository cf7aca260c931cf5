import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import { installedPackage, root } from "./paths.js";

for (const [script, title] of Object.entries({
  package:
    "the package is small, and the README, the example project and the import paths work [check]",
  "package-commands": "every command runs from the tarball [needs redis-server]",
  "package-git": "the package installs from a Git URL, and runs the five topics [needs git]",
  "package-cache": "the library's code cache changes no result, and AVA prints a failure once",
  "package-pytest": "a boto3 project finds and replays a bug [needs pytest]",
  "package-maven": "a Maven project finds and replays a bug [needs mvn]",
  "package-runners": "an application's tests run in Jest, Vitest, AVA and node:test",
  "package-fast-check": "properties compile and run with fast-check 4 and 5, packed and linked",
  engines: "two Node versions give the same fingerprints",
  conformance: "serve passes the DynamoDB conformance suite [needs conformance-suite]",
})) {
  test.serial(`${title} [needs package]`, (t) => {
    t.timeout(3_600_000);
    const { status, stdout, stderr } = spawnSync(
      "bash",
      [fileURLToPath(new URL(`.ci/${script}`, root))],
      {
        cwd: join(installedPackage!, "../.."),
        encoding: "utf8",
      },
    );
    t.is(status, 0, stdout + stderr);
  });
}
