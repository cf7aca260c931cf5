import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import test from "ava";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";
import { readManifest } from "../scripts/write-stubs.js";

const manifest = readManifest();
const listExports = (stub: Record<string, string>) =>
  Object.values(stub).flatMap((clause) => clause.split(", "));
const toReleasedName = (entry: string) => entry.split(" ").at(-1);

test("the manifest has exactly the paths and names of the releases", (t) => {
  const lines = [...manifest].flatMap(([path, stub]) =>
    listExports(stub).map((entry) => `${path} ${toReleasedName(entry)}`),
  );
  const digest = createHash("sha256").update(lines.sort().join("\n")).digest("hex");
  // The compiler listed these from the sources of d9210d9 and a6730c8. They never change.
  t.deepEqual(
    [manifest.size, lines.length, digest.slice(0, 16)],
    [1_642, 12_618, "68980f2488921fc6"],
  );
});

test("every released value exists at its present location [check]", async (t) => {
  const missing = new Set();
  for (const [source, clause] of [...manifest.values()].flatMap((stub) => Object.entries(stub))) {
    const values = clause.split(", ").filter((entry) => !entry.startsWith("type "));
    if (values.length === 0) continue;
    const module = await import(`../${source}`);
    for (const [name = ""] of values.map((entry) => entry.split(" ")))
      if (!(name in module)) missing.add(`${source}: ${name}`);
  }
  t.deepEqual([...missing], [], "update api/manifest.yaml");
});

test("a path that was never offered cannot be imported", (t) => {
  const { exports } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  t.true(Object.keys(exports).length <= 12);
  const { resolve } = createRequire(`${consumer(t).directory}/`);
  t.notThrows(() => resolve("quorate/sim/kernel/random"));
  t.notThrows(() => resolve("quorate/scenarios/network-partition"));
  for (const path of [
    "sim/kernel/random/random",
    "scenarios/engine/run",
    "cli/main",
    "dist/api/index.js",
  ])
    t.throws(() => resolve(`quorate/${path}`), { code: "MODULE_NOT_FOUND" }, path);
});
