import { copyFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import test from "ava";
import { dbcopBytes } from "../../../properties/checks/history-files/dbcop.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const samples = new URL("../../../properties/checks/history-files/samples/", import.meta.url);

/** Creates a test CLI whose directory contains the named sample files. */
function createCliWithSamples(t: Parameters<typeof createTestCli>[0], ...names: readonly string[]) {
  const at = createTestCli(t);
  for (const name of names) {
    const file = fileURLToPath(new URL(name, samples));
    copyFileSync(file, join(at.directory, name.replace("/", "-")));
  }
  return at;
}

test("a valid history prints one line and exits with code 0", async (t) => {
  const { type } = createCliWithSamples(t, "holds/queue.edn");
  t.deepEqual(await type("check", "holds-queue.edn", "--model", "queue"), {
    code: 0,
    err: "",
    out:
      "✔ holds  holds-queue.edn  queue: linearizable: found a valid order of 5 operations\n" +
      "verdict: holds — 1 history checked, and it has no violations.\n",
  });
});

test("an invalid history names the operation that cannot be linearized and what it contradicts", async (t) => {
  const { type } = createCliWithSamples(t, "broken/cas-register.log");
  const { code, out } = await type("check", "broken-cas-register.log");
  t.is(code, 1);
  t.regex(out, /^✖ broken {2}broken-cas-register\.log {2}cas-register: not linearizable/);
  t.regex(out, /cannot linearize +process 1 cas \[3 4\], failed \(lines 3 to 4\)\n/);
  t.regex(out, /contradiction +process 2 write 3 \(lines 1 to 2\)\n/);
});

test("a transaction history shows the isolation levels that hold and each anomaly with its proof", async (t) => {
  const { type } = createCliWithSamples(t, "broken/list-append.jsonl");
  const { code, out } = await type("check", "broken-list-append.jsonl");
  t.is(code, 1);
  t.regex(out, /✔ read committed, ✔ read atomic, ✔ causal, ✔ snapshot isolation, ✖ serializable/);
  t.regex(out, /anomaly +G2-item \(write skew\): line 1 read x = \[\]/);
});

test("a weaker isolation level can be requested", async (t) => {
  const { type } = createCliWithSamples(t, "broken/list-append.jsonl");
  const { code } = await type("check", "broken-list-append.jsonl", "--level", "snapshot-isolation");
  t.is(code, 0);
});

test("several files are checked in one command, and the worst verdict wins", async (t) => {
  const { type, directory } = createCliWithSamples(t, "holds/mutex.edn", "broken/bank-sum.edn");
  writeFileSync(join(directory, "empty.edn"), "");
  const files = ["holds-mutex.edn", "empty.edn", "broken-bank-sum.edn"];
  const { code, out } = await type("check", ...files);
  t.is(code, 1);
  t.regex(out, /verdict: broken — of 3 histories, 1 is broken, 1 is unknown\.\n$/);
  t.is((await type("check", "holds-mutex.edn", "empty.edn")).code, 2);
});

test("--json prints one document with the verdict of each file", async (t) => {
  const { type } = createCliWithSamples(
    t,
    "holds/transactions.plume.txt",
    "broken/counter-sum.edn",
  );
  const files = ["holds-transactions.plume.txt", "broken-counter-sum.edn"];
  const { code, out } = await type("check", ...files, "--json");
  t.is(code, 1);
  const document = JSON.parse(out);
  t.is(document.verdict, "broken");
  t.deepEqual(document.files[0], {
    file: "holds-transactions.plume.txt",
    format: "plume",
    model: "transactions",
    case: null,
    verdict: "holds",
    sentence: "serializable",
    operations: 2,
    level: "serializable",
    levels: {
      "read-committed": "holds",
      "read-atomic": "holds",
      causal: "holds",
      "snapshot-isolation": "holds",
      serializable: "holds",
    },
    anomalies: [],
  });
  t.deepEqual(
    document.files[1].contradiction,
    ["process 2 read, got 3 (lines 3 to 4)"].map((each) => each.replace("3 to 4", "4 to 5")),
  );
});

test("a run's folder is checked through its history, case by case", async (t) => {
  const { type } = createTestCli(t);
  await type("run", "all-well", "--seed", "3", "--out", "kept", "--quiet");
  const { code, out } = await type("check", "kept");
  t.is(code, 0);
  t.regex(out, /^✔ holds {2}kept\/history\.jsonl, .* {2}kv: linearizable: found a valid order/);
});

test("a Quorate history gives the same result after being saved in another form", async (t) => {
  const { type, directory } = createTestCli(t);
  const events = [
    { type: "invoke", process: 0, f: "put", value: 1, request: 1 },
    { type: "ok", process: 0, f: "put", value: 1, request: 1, version: 1, units: 1 },
    // This read is stale, which is not allowed for a strong read.
    { type: "invoke", process: 1, f: "get", value: null, request: 2, consistency: "eventual" },
    { type: "ok", process: 1, f: "get", value: null, request: 2, version: 0, units: 0.5 },
    { type: "invoke", process: 1, f: "get", value: null, request: 3, consistency: "strong" },
    { type: "ok", process: 1, f: "get", value: 1, request: 3, version: 1, units: 1 },
  ].map((event, index) => ({
    ...{ case: "dynamodb", index, time: 10 * index, client: `client-${event.process}` },
    ...{ key: "k", attempt: 0, phase: "load" },
    ...event,
  }));
  const sorted = (event: object) =>
    Object.fromEntries(Object.entries(event).sort(([one], [other]) => (one < other ? -1 : 1)));
  const lines = events.map((event) => JSON.stringify(event)).join("\n");
  for (const [saved, content] of Object.entries({
    "as we write it": `${lines}\n`,
    "by jq .": events.map((event) => JSON.stringify(event, null, 2)).join("\n"),
    "by jq -cS .": events.map((event) => JSON.stringify(sorted(event))).join("\n"),
    "by jq -s .": JSON.stringify(events, null, 2),
    "by Windows": `\uFEFF${lines.replaceAll("\n", "\r\n")}`,
    "by PowerShell": Buffer.from(`\uFEFF${lines}`, "utf16le"),
  })) {
    writeFileSync(join(directory, "history.jsonl"), content);
    const { code, out, err } = await type("check", "history.jsonl");
    t.is(err, "", saved);
    t.is(code, 0, `${saved}: ${out}`);
    t.regex(
      out,
      /^holds .* linearizable: found a valid order of 2 operations; 1 read not checked/,
      saved,
    );
  }
});

test("an unreadable file is reported with its name and line, and exit code 254", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "bad.edn"), "{:type :invoke, :f :read}\n{:type :maybe}\n");
  mkdirSync(join(directory, "folder"));
  const said = [
    [
      ["bad.edn"],
      'bad.edn, line 2: an event has the :type "maybe": expected invoke, ok, fail or info',
    ],
    [["gone.edn"], "cannot read gone.edn: no such file or directory"],
    [["folder"], "cannot read folder/history.jsonl: no such file or directory"],
    [["bad.edn", "--model", "mutexx"], 'invalid --model "mutexx": did you mean mutex?'],
    [["bad.edn", "--format", "ednn"], 'invalid --format "ednn": did you mean edn?'],
    [
      ["bad.edn", "--level", "serialisable"],
      'invalid --level "serialisable": did you mean serializable?',
    ],
  ] as const;
  for (const [words, sentence] of said) {
    const { code, out, err } = await type("check", ...words);
    t.is(code, 254);
    t.is(out, "");
    t.true(err.startsWith(`quorate: ${sentence}`), err);
  }
});

test("an unreadable file does not prevent the other files from being checked", async (t) => {
  const { type, directory } = createCliWithSamples(t, "holds/mutex.edn", "broken/bank-sum.edn");
  writeFileSync(join(directory, "bad.edn"), "{:type :maybe}\n");
  const one = await type("check", "holds-mutex.edn", "bad.edn");
  t.is(one.code, 2);
  t.regex(one.err, /^quorate: bad\.edn, line 1: an event has the :type "maybe"/);
  t.regex(one.out, /^✔ holds .*\nverdict: unknown — of 2 histories, 1 could not be read\.\n$/);
  const two = await type("check", "gone.edn", "broken-bank-sum.edn", "--json");
  t.is(two.code, 1);
  const { verdict, files, refused } = JSON.parse(two.out);
  t.is(verdict, "broken");
  t.deepEqual([files.length, files[0].file], [1, "broken-bank-sum.edn"]);
  t.deepEqual([refused.length, refused[0].file], [1, "gone.edn"]);
  t.is((await type("check", "gone.edn", "bad.edn")).code, 254);
});

test("a Jepsen test folder is checked through its history", async (t) => {
  const { type, directory } = createCliWithSamples(t, "broken/mutex.edn");
  mkdirSync(join(directory, "latest"));
  renameSync(join(directory, "broken-mutex.edn"), join(directory, "latest", "history.edn"));
  writeFileSync(join(directory, "latest", "jepsen.log"), "");
  const { code, out } = await type("check", "latest");
  t.is(code, 1);
  t.regex(out, /^✖ broken {2}latest\/history\.edn {2}mutex/);
});

test("the clients of an etcd report are checked together, never separately", async (t) => {
  const { type, directory } = createCliWithSamples(t);
  const sample = readFileSync(new URL("broken/etcd.operations.json", samples), "utf8");
  const operations: { readonly ClientId: number }[] = JSON.parse(sample);
  for (const client of [1, 2]) {
    mkdirSync(join(directory, "report", `client-${client}`), { recursive: true });
    const own = operations.filter(({ ClientId }) => ClientId === client);
    const text = own.map((each) => JSON.stringify(each, null, 2));
    writeFileSync(join(directory, `report/client-${client}/operations.json`), text.join("\n"));
  }
  const whole = await type("check", "report");
  t.is(whole.code, 1);
  t.regex(whole.out, /^✖ broken {2}report {2}etcd: not linearizable/);
  const files = [1, 2].map((client) => `report/client-${client}/operations.json`);
  t.is((await type("check", ...files)).out, whole.out);
  const part = await type("check", files[1]!);
  t.is(part.code, 2);
  t.regex(part.out, /expected the operations\.json of every client/);
});

test("binary dbcop histories are read whether or not they are compressed", async (t) => {
  const { type, directory } = createCliWithSamples(t);
  const bytes = dbcopBytes([[[["w", 1, 5]]], [[["r", 1, 5]]]]);
  writeFileSync(join(directory, "history.bincode"), bytes);
  writeFileSync(join(directory, "history.bincode.gz"), gzipSync(bytes));
  for (const file of ["history.bincode", "history.bincode.gz"]) {
    const { code, out } = await type("check", file);
    t.is(code, 0);
    t.regex(out, /transactions: serializable\n/);
  }
});

test("--level is rejected for a register history", async (t) => {
  const { type } = createCliWithSamples(t, "holds/cas-register.edn");
  const { code, err } = await type("check", "holds-cas-register.edn", "--level", "causal");
  t.is(code, 254);
  t.regex(
    err,
    /--level causal does not apply to holds-cas-register\.edn, which is a cas-register history/,
  );
});

test("a level that permits a lost update holds without a check mark", async (t) => {
  const { type, directory } = createTestCli(t);
  const increment = (process: number): string =>
    `{:type :invoke :process ${process} :f :txn :value [[:r :x nil] [:w :x ${process}]]}\n` +
    `{:type :ok :process ${process} :f :txn :value [[:r :x nil] [:w :x ${process}]]}\n`;
  writeFileSync(join(directory, "lost.edn"), increment(1) + increment(2));
  const { code, out } = await type("check", "lost.edn", "--level", "read-committed");
  t.is(code, 0);
  t.regex(out, /^holds {2}lost\.edn[\s\S]+read committed holds[\s\S]+lost.update/);
  t.false(out.includes("✔"));
});
