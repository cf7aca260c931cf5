import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { RunResult } from "../../properties/results/run-result.ts";
import { createTestCli } from "../commands.test-helper.ts";

const short = "--seed 1 --no-report --json";

test("a file's PostgreSQL and MySQL cases have one name, whichever the file has", async (t) => {
  const { type, directory } = createTestCli(t);
  const mysql = { system: "relational:off", settings: { engine: "mysql" } };
  const file = {
    systems: ["relational:on", "postgresql:local", "relational", mysql],
    headline: ["relational:on"],
    duration: "1s",
  };
  writeFileSync(join(directory, "a.json"), JSON.stringify(file));
  const { out, err } = await type(...`run a.json ${short}`.split(" "));
  t.regex(out, /^\{/, err);
  t.deepEqual(
    (JSON.parse(out) as RunResult).cases.map(({ name, system }) => [name, system]),
    [
      ["postgres, on", "postgres"],
      ["postgres, local", "postgres"],
      ["postgres", "postgres"],
      ["mysql, off", "mysql"],
    ],
  );
  t.notRegex(out, /relational(?!-)/);
});

test("--system relational:on becomes postgres:on", async (t) => {
  const { type } = createTestCli(t);
  const line = `run all-well --system relational:on ${short}`;
  const { cases, replay } = JSON.parse((await type(...line.split(" "))).out);
  t.regex(replay, /--system postgres:on --seed 1$/);
  t.is(cases[0].name, "postgres, on");
  t.like(
    cases[0].settings.find(({ name }: { name: string }) => name === "lockService"),
    { value: "dedicated" },
  );
});

test("a comparison names its columns after PostgreSQL", async (t) => {
  const { type } = createTestCli(t);
  const line = `compare all-well --systems relational ${short}`;
  const { out } = await type(...line.split(" "));
  t.deepEqual(Object.keys(JSON.parse(out).systems), ["postgres"]);
  t.notRegex(out, /relational(?!-)/);
});
