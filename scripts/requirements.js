/** The programs and data that a test can require with `[needs NAME]` in its title. */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { installedPackage, root } from "./paths.js";

/** @param {...string} names */
export const findPrograms = (...names) =>
  (process.env.PATH ?? "")
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .filter((path) => existsSync(path) && statSync(path).isFile());

export const findChromium = () => findPrograms("chromium", "chromium-browser", "google-chrome")[0];

export const findFirefox = () => findPrograms("firefox-esr", "firefox")[0];

/** The first Python on the PATH is not always the one that the package manager installs into. */
const findPython = (/** @type {string} */ modules) =>
  findPrograms("python3").find((path) => spawnSync(path, ["-c", `import ${modules}`]).status === 0);

export const findPythonWithBoto3 = () => findPython("boto3");
export const findPythonWithPytest = () => findPython("boto3, pytest");

/** Returns the plugin directory with the AWS provider that conda-forge installs beside Terraform. */
export const findTerraformPlugins = () =>
  findPrograms("terraform")
    .map((terraform) => resolve(terraform, "../../plugins"))
    .find((folder) => existsSync(join(folder, "registry.terraform.io/hashicorp/aws")));

const installed =
  process.env.CI_PROGRAMS ?? fileURLToPath(new URL("node_modules/.cache/programs", root));

/** Returns the project with the npm libraries that are too large to be development dependencies. */
export function findLibraries() {
  const folder = resolve(installed, "libraries");
  return existsSync(join(folder, "node_modules/.package-lock.json")) ? folder : undefined;
}

/** The AWS SDKs that the presets are compared with, and a file that shows each installation is complete. */
const sdkFiles = {
  "sdk-javascript": "node_modules/.package-lock.json",
  "sdk-java": ".",
  "sdk-java-2.57": ".",
  "sdk-python": "bin/python",
};

/** @param {keyof typeof sdkFiles} name */
export function findSdk(name) {
  const folder = resolve(installed, name);
  return existsSync(join(folder, sdkFiles[name])) ? folder : undefined;
}

/** Finds the Node version on which the work gate's counts were measured. */
export function findPinnedNode() {
  const { node } = JSON.parse(readFileSync(new URL("bench/work-counts.json", root), "utf8"));
  const path = resolve(installed, "pinned-node/bin/node");
  return String(spawnSync(path, ["--version"]).stdout).trim() === `v${node}` ? path : undefined;
}

export function findWindowsNode() {
  const path = resolve(installed, "windows-node/node.exe");
  return existsSync(path) ? path : undefined;
}

/** Third-party histories with known verdicts. They are not part of this repository. */
export const checkerData = process.env.CHECKER_DATA
  ? pathToFileURL(`${resolve(process.env.CHECKER_DATA)}/`)
  : new URL("../shared/checker-data/", root);

/** @type {Readonly<Record<string, () => string | undefined>>} */
const programs = {
  ...Object.fromEntries(
    [
      "actionlint",
      "aws",
      "bash",
      "git",
      "javac",
      "mvn",
      "mongod",
      "mysqld",
      "pdftotext",
      "postgres",
      "redis-server",
      "sh",
      "wine",
    ].map((name) => [name, () => findPrograms(name)[0]]),
  ),
  ...Object.fromEntries(
    Object.keys(sdkFiles).map((name) => [
      name,
      () => findSdk(/** @type {keyof typeof sdkFiles} */ (name)),
    ]),
  ),
  boto3: findPythonWithBoto3,
  chromium: findChromium,
  firefox: findFirefox,
  libraries: findLibraries,
  terraform: () => findTerraformPlugins() && findPrograms("terraform")[0],
  pytest: findPythonWithPytest,
  package: () => installedPackage,
  "pinned-node": findPinnedNode,
  "windows-node": findWindowsNode,
};

export const programNames = Object.keys(programs);

/**
 * CI cannot install the last three. A folder that was specified but does not exist makes its tests
 * fail, not skip.
 *
 * @type {Readonly<Record<string, () => unknown>>}
 */
const requirements = {
  ...programs,
  "checker-data": () => process.env.CHECKER_DATA || existsSync(checkerData),
  "conformance-suite": () => process.env.CONFORMANCE_SUITE,
  linux: () => process.platform === "linux",
};

/** @param {string} name */
export function isAvailable(name) {
  const find = requirements[name];
  if (find === undefined)
    throw new Error(
      `unknown tag [needs ${name}]: expected ${Object.keys(requirements).join(", ")}`,
    );
  return Boolean(find());
}
