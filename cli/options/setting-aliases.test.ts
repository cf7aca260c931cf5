import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

function createCli(t: ExecutionContext, settings = "copies: 2, zonesAre: nothing") {
  const { type, directory } = createTestCli(t);
  const text = `systems: cassandra\nsettings: {${settings}}\nclient: {retryBase: 1ms}\nworkload: {rate: 10/s}\nduration: 1s`;
  writeFileSync(join(directory, "a.yaml"), text);
  return { directory, type: (line: string) => type(...line.split(" ")) };
}

test("JSON has the standard names and values of settings, whichever the input has", async (t) => {
  const run = async (settings?: string) =>
    JSON.parse((await createCli(t, settings).type("run a.yaml --seed 1 --no-report --json")).out);
  const [old, standard] = [await run(), await run("replicationFactor: 2, zoneMapping: none")];
  t.is(standard.fingerprint, old.fingerprint);
  t.deepEqual(old.cases[0].settings, standard.cases[0].settings);
  const find = (wanted: string) =>
    old.cases[0].settings.find(({ name }: { name: string }) => name === wanted).value;
  t.deepEqual(["replicationFactor", "zoneMapping", "client.retryBaseDelay"].map(find), [
    "2",
    "none",
    "1ms",
  ]);
});

for (const line of [
  "run a.yaml --seed 1 --set hints=off --set client.retryCap=1s",
  "run a.yaml --seeds 1..1 --vary hints=on,off --vary client.retryCap=1s",
  "sweep a.yaml --seeds 1..1 --jobs 1 --vary hints=off --set client.retryCap=1s",
  "compare a.yaml --seed 1 --set cassandra.hints=off --set client.retryCap=1s",
]) {
  test(`the output of ${line} has no old name`, async (t) => {
    const { type, directory } = createCli(t, "copies: 2");
    const { out, err } = await type(`${line} --json --out out`);
    t.regex(out, /hintedHandoff/, err);
    const folder = join(directory, "out");
    const files = readdirSync(folder).filter((name) => name.endsWith(".json"));
    for (const text of [out, ...files.map((name) => readFileSync(join(folder, name), "utf8"))])
      t.notRegex(text, /["\s.]hints=|"hints"|retryCap|standardName/);
  });
}

test("a file's vary, controls and labels accept old names", async (t) => {
  const { type, directory } = createCli(t);
  const file = {
    controls: { ring: { set: "tokens", values: [4, 8] } },
    vary: { zonesAre: ["nothing", "racks"] },
    workload: { rate: "10/s" },
    duration: "1s",
    cases: [{ name: "a", system: "cassandra", label: "{copies} replicas" }],
  };
  writeFileSync(join(directory, "b.json"), JSON.stringify(file));
  const study = await type("run b.json --seeds 1..1 --no-report --json");
  t.regex(study.out, /"zoneMapping": "none"/, study.err);
  const { out, err } = await type("run b.json --seed 1 --set ring=4 --set zonesAre=nothing --json");
  t.regex(out, /"name": "numTokens",\s+"value": "4"/, err);
  t.regex(out, /"3 replicas"/);
});

test("a control and a plan accept an old value", async (t) => {
  const { type, directory } = createCli(t);
  for (const [values, given] of [
    ["[racks, nothing]", "nothing"],
    ["[racks, none]", "nothing"],
    ["{ spread: racks, flat: nothing }", "flat"],
  ]) {
    const text = `systems: cassandra\nduration: 1s\ncontrols: { zones: { set: zonesAre, values: ${values} } }`;
    writeFileSync(join(directory, "b.yaml"), text);
    const { out, err } = await type(`run b.yaml --seed 1 --set zones=${given} --no-report --json`);
    t.regex(out, /"name": "zoneMapping",\s+"value": "none"/, err);
  }
  const { code, err } = await type("plan --rate 9/s --set admissionFallback=refuse");
  t.is(code, 0, err);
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

test("a comparison has the standard names in JSON and on its page", async (t) => {
  const { type, directory } = createCli(t);
  const { out } = await type(
    "compare a.yaml --seed 1 --systems cassandra:ONE --set hints=off --json",
  );
  const { setup } = JSON.parse(out).systems["cassandra:ONE"];
  t.like(setup, {
    writeSetting: "writeConsistency",
    settings: { hintedHandoff: "off", writeConsistency: "ONE" },
  });
  await type("compare a.yaml --seed 1 --systems cassandra:ONE --set hints=off --out out");
  t.regex(readFileSync(join(directory, "out/report.html"), "utf8"), /hintedHandoff=off/);
});

test("both names of a setting are an error, and only standard names are suggested", async (t) => {
  const rows = [
    [undefined, "run a.yaml --set hints=off --set hintedHandoff=off", /given twice/],
    [undefined, "run a.yaml --set client.retryCap=1s --set client.maxBackoff=1s", /given twice/],
    [undefined, "compare a.yaml --set hints=off --set hintedHandoff=off", /given twice/],
    [undefined, "plan --rate 9/s --set splitAtMost=1h --set maxSplitDuration=1h", /given twice/],
    [undefined, "run a.yaml --set tokens=4 --vary numTokens=1,2", /cannot vary numTokens/],
    ["copies: 2, replicationFactor: 2", "run a.yaml", /are the same setting/],
    ["gossipIntervl: 1s", "run a.yaml", /did you mean gossipInterval/],
  ] as const;
  for (const [settings, line, message] of rows) {
    const { code, err } = await createCli(t, settings).type(line);
    t.is(code, 254, line);
    t.regex(err.replaceAll(/\s+/g, " "), message);
  }
});
