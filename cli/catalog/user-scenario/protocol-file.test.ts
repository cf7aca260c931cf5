/** Every command accepts every kind of protocol file. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { protocolTemplate } from "../../commands/new/protocol-template.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const starter = protocolTemplate("store");
const sampleStart = starter.indexOf("export default");
/** The setting `forgets=1` makes the store ignore its disk. */
const named = `import { count as countSetting } from "quorate";\n${starter.slice(0, sampleStart)}`
  .replace("of disk.records", "of _setup.forgets ? [] : disk.records")
  .replace("setup: {}", "setup: { forgets }")
  .replace(
    "deploy: ({ zones })",
    `settings: { forgets: countSetting({ default: 0, meaning: "Ignores the disk.", source: "a test" }) },
  deploy: ({ zones }, { forgets })`,
  );
const files = {
  "a named protocol": named,
  "a protocol": `${named}export default system;`,
  "a generator": `${named}${starter.slice(sampleStart).replace("export default", "const sample =")}
export default (random) => ({
  system, topology: sample.topology, workload: sample.workload, duration: 1e6 + random.below(1e6),
});`,
};

function createProject(t: ExecutionContext, code: string) {
  const { directory } = consumer(t);
  writeFileSync(join(directory, "store.mjs"), code);
  const cli = createTestCli(t).with({ directory });
  return { directory, type: (line: string) => cli.type(...line.split(" ")) };
}

for (const [kind, code] of Object.entries(files)) {
  test(`run and sweep repeat the runs of fuzz for ${kind} [slow]`, async (t) => {
    const { directory, type } = createProject(t, code);
    const fingerprints = [];
    for (const command of ["fuzz", "sweep"]) {
      const { err } = await type(`${command} ./store.mjs --seeds 3..3 --jobs 1 --out ${command}`);
      t.is(err, "");
      const results = readFileSync(join(directory, command, "results.jsonl"), "utf8");
      fingerprints.push(JSON.parse(results.split("\n")[1]!).fingerprint);
    }
    for (const target of ["./store.mjs", "fuzz:./store.mjs"]) {
      const { out } = await type(`run ${target} --seed 3 --no-report --json`);
      fingerprints.push(JSON.parse(out).fingerprint);
    }
    t.regex(fingerprints[0], /^[\da-f]+$/);
    t.is(new Set(fingerprints).size, 1);
  });

  test(`every command takes --set with ${kind} [slow]`, async (t) => {
    const { type } = createProject(t, code);
    const found = await type("fuzz ./store.mjs --set forgets=1 --jobs 1 --no-shrink --json");
    const { replay } = JSON.parse(found.out).groups[0].shortest;
    t.regex(replay, /^npx quorate run \.\/store\.mjs --seed \d+ --set forgets=1$/);
    const run = replay.replace("npx quorate run ", "");
    t.is((await type(`run ${run} --no-report`)).code, 1);
    t.regex((await type(`trace ${run}`)).out, /fault +begin: /);
    t.is((await type(`shrink ${run} --out least.json`)).code, 1);
    t.is((await type("replay least.json --scenario ./store.mjs")).code, 0);
    const explore = "explore ./store.mjs --operations 2 --crashes 1";
    const { code: exitCode, out } = await type(explore);
    t.is(exitCode, 0);
    t.regex(out, /system +the machines and settings of seed 1 .*\nwithin +1 timer firing, 1 crash/);
    t.is((await type(`${explore} --set forgets=1`)).code, 1);
  });
}
