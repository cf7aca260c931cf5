import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

function createCli(t: ExecutionContext, settings = "copies: 2, zonesAre: nothing") {
  const { type, directory } = createTestCli(t);
  const text = `systems: cassandra\nsettings: {${settings}}\nclient: {retryBase: 1ms}\nworkload: {rate: 10/s}\nduration: 1s`;
  writeFileSync(join(directory, "a.yaml"), text);
  return { directory, type: (line: string) => type(...line.split(" ")) };
}

test("JSON keeps the old names and values of settings, whichever the input has", async (t) => {
  const run = async (settings?: string) =>
    JSON.parse((await createCli(t, settings).type("run a.yaml --seed 1 --no-report --json")).out);
  const [old, standard] = [await run(), await run("replicationFactor: 2, zoneMapping: none")];
  t.is(standard.fingerprint, old.fingerprint);
  const find = (wanted: string) =>
    standard.cases[0].settings.find(({ name }: { name: string }) => name === wanted);
  t.like(find("copies"), { value: "2", standardName: "replicationFactor" });
  t.like(find("zonesAre"), { value: "nothing", standardValue: "none" });
  t.like(find("client.retryBase"), { value: "1ms" });
});

test("text and HTML show the standard names, whichever the input has", async (t) => {
  const { type, directory } = createCli(t);
  const short = await type("run a.yaml --seed 1 --set hints=off --out out");
  t.regex(short.out, /settings +hintedHandoff=off/);
  const html = readFileSync(join(directory, "out/report.html"), "utf8");
  t.regex(html, /<code>zoneMapping<\/code><\/td><td class="number"><b>none</);
  t.notRegex(html, /<code>(copies|zonesAre|client\.retryBase)</);
  const { out } = await type("run a.yaml --seed 1 --no-report --verbose");
  t.regex(out, /replicationFactor=2[\s\S]*zoneMapping=none[\s\S]*client\.retryBaseDelay=1ms/);
});

test("a comparison keeps the old names in JSON and shows the standard ones", async (t) => {
  const { type, directory } = createCli(t);
  const { out } = await type(
    "compare a.yaml --seed 1 --systems cassandra:ONE --set hints=off --json",
  );
  const { setup } = JSON.parse(out).systems["cassandra:ONE"];
  t.like(setup, { writeSetting: "writes", settings: { hints: "off", writes: "ONE" } });
  await type("compare a.yaml --seed 1 --systems cassandra:ONE --set hints=off --out out");
  t.regex(readFileSync(join(directory, "out/report.html"), "utf8"), /hintedHandoff=off/);
});

test("both names of a setting are an error, and only standard names are suggested", async (t) => {
  const rows = [
    [undefined, "run a.yaml --set hints=off --set hintedHandoff=off", /given twice/],
    [undefined, "run a.yaml --set client.retryCap=1s --set client.maxBackoff=1s", /given twice/],
    [undefined, "compare a.yaml --set hints=off --set hintedHandoff=off", /given twice/],
    [undefined, "plan --rate 9/s --set splitAtMost=1h --set maxSplitDuration=1h", /given twice/],
    [undefined, "run a.yaml --set tokens=4 --vary numTokens=1,2", /given twice/],
    ["copies: 2, replicationFactor: 2", "run a.yaml", /are the same setting/],
    ["gossipIntervl: 1s", "run a.yaml", /did you mean gossipInterval/],
    ["gossipEvry: 1s", "run a.yaml", /did you mean gossipInterval/],
    [undefined, "run a.yaml --set copiez=1", /did you mean replicationFactor/],
  ] as const;
  for (const [settings, line, message] of rows) {
    const { code, err } = await createCli(t, settings).type(line);
    t.is(code, 254, line);
    t.regex(err.replaceAll(/\s+/g, " "), message);
  }
});
