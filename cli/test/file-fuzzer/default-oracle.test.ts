import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkDefaults } from "./default-oracle.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";

for (const [name, level] of Object.entries({
  dynamodb: "strong",
  cassandra: "QUORUM",
  mongodb: "w:1",
  postgres: "on",
  mysql: "on",
}))
  test(`the defaults oracle notices if plain ${name} means ${level} [slow]`, async (t) => {
    const file = { systems: [name], workload: { rate: "10/s", keys: 3 }, duration: "2s" };
    const listKinds = async (system: string) => {
      const run = (await runFile(createTestCli(t), { ...file, systems: [system] }, 1)) as FileRun;
      const kinds = new Set<string>();
      for await (const each of checkDefaults({ ...run, file })) kinds.add(each.split(":")[0]!);
      return [...kinds];
    };
    t.deepEqual(await listKinds(name), []);
    t.deepEqual(await listKinds(`${name}:${level}`), [
      "the setup line lacks a level",
      "another run",
    ]);
  });
