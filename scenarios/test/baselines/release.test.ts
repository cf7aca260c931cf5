/**
 * Each version number identifies one behavior. `golden/last-release.json` holds the fingerprints of
 * the last release. `UPDATE_RELEASE=1` rewrites it when a version is released.
 */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { version } from "../../engine/runner/version.ts";
import { scenarioNames } from "./scenario-names.test-helper.ts";

interface Baseline {
  readonly version: string;
  /** The fingerprints of each scenario's golden seeds. */
  readonly fingerprints: Readonly<Record<string, string>>;
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const releasePath = "../golden/last-release.json";

function readGoldenBaseline(): Baseline {
  const entries = scenarioNames.map((name) => {
    const prints = read(`../golden/${name}.txt`).match(/(?<=^seed .*)[0-9a-f]{16}$/gm)!;
    return [name, prints.join(" ")];
  });
  return { version, fingerprints: Object.fromEntries(entries) };
}

function isNewer(candidate: string, released: string): boolean {
  const numbers = released.split(".").map(Number);
  const steps = candidate.split(".").map((part, index) => Number(part) - numbers[index]!);
  return (steps.find((step) => step !== 0) ?? 0) > 0;
}

const findUnversionedChanges = (released: Baseline, current: Baseline): readonly string[] =>
  isNewer(current.version, released.version)
    ? []
    : Object.keys(released.fingerprints).filter(
        (name) => released.fingerprints[name] !== current.fingerprints[name],
      );

test("changed fingerprints require a version above the last release [slow]", (t) => {
  const current = readGoldenBaseline();
  const released: Baseline = JSON.parse(read(releasePath));
  t.deepEqual(
    findUnversionedChanges(released, current),
    [],
    "raise the version in package.json and scenarios/engine/runner/version.ts",
  );
  if (process.env.UPDATE_RELEASE === "1") {
    writeFileSync(
      new URL(releasePath, import.meta.url),
      `${JSON.stringify(current, undefined, 2)}\n`,
    );
  }
});

test("the changelog starts with this version and agrees on the last release", (t) => {
  const headings = read("../../../CHANGELOG.md").match(/(?<=^## ).*/gm)!;
  const released: Baseline = JSON.parse(read(releasePath));
  const expected = version === released.version ? [version] : [version, released.version];
  t.deepEqual(headings.slice(0, expected.length), expected);
});

test("a changed scenario needs a higher version, and a new scenario does not", (t) => {
  const released = { version: "0.9.0", fingerprints: { old: "1" } };
  const find = (next: string, fingerprints: Baseline["fingerprints"]): readonly string[] =>
    findUnversionedChanges(released, { version: next, fingerprints });
  t.deepEqual(find("0.9.0", { old: "2" }), ["old"]);
  t.deepEqual(find("0.8.5", { old: "2" }), ["old"]);
  t.deepEqual(find("0.10.0", { old: "2" }), []);
  t.deepEqual(find("0.9.0", { old: "1", added: "3" }), []);
});
