import { spawnSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import test from "ava";
import { cacheArguments } from "../../scripts/node-arguments.ts";
import { installedPackage } from "../../scripts/paths.js";
import { parseTable } from "./table-definition.ts";

const table = (body: string) => `
resource "aws_dynamodb_table" "notes" {
  name         = "notes"
  hash_key     = "id"
  billing_mode = "PAY_PER_REQUEST"
  ${body}
}`;

/** Defines each local in terms of the previous one, and uses the last one as `sortKey`. */
function chain(length: number, first: string, next: (previous: string) => string): string {
  const locals = Array.from({ length }, (_, at) => `a${at + 1} = ${next(`local.a${at}`)}`);
  return `locals {\na0 = ${first}\n${locals.join("\n")}\n}${table(`range_key = local.a${length}`)}`;
}

const read = (text: string) => parseTable(text, { from: "main.tf" }).described;

test("a value that doubles with each local is rejected at the limit [slow]", (t) => {
  t.throws(() => read(chain(30, '"xx"', (each) => `"\${${each}}\${${each}}"`)), {
    name: "InputError",
    message: /^cannot evaluate main\.tf: local\.a19 has a value with more than 1,000,000 char/,
  });
  const message = /has a value with more than/;
  t.throws(() => read(chain(60, "[1]", (each) => `[${each}, ${each}]`)), { message });
  t.throws(() => read(chain(9, '"x"', (each) => `join(${each}, [${"1,".repeat(99)}])`)), {
    message,
  });
});

test("a local is evaluated once, however often it is used [slow]", (t) => {
  t.is(read(chain(50, '"day"', (each) => `coalesce(${each}, ${each})`)).sortKey, "day");
});

test("depth, instances, expressions and source text are limited [slow]", (t) => {
  for (const [source, message] of [
    [chain(300, '"day"', (each) => each), /is nested in more than 400 expressions/],
    [table("count = 2001"), /more than 2,000 DynamoDB and auto scaling resources/],
    [table("count = 1e12"), /more than 1,000,000 steps, and stopped in aws_dynamodb_table\.notes/],
    [table(`range_key = 1${" + 1".repeat(600)}`), /more than 1,000,000 steps/],
    [table(`# ${"x".repeat(2e6)}`), /HCL files have more than 2,000,000 characters/],
  ] as const) {
    t.throws(() => read(source), { name: "InputError", message });
  }
});

test("nested dynamic blocks stop at the limit on steps [slow]", (t) => {
  const blocks =
    'dynamic "ttl" {\nfor_each = local.list\ncontent {\n'.repeat(6) + "}\n}\n".repeat(6);
  t.throws(() => read(`locals { list = [${"1,".repeat(100)}] }${table(blocks)}`), {
    message: /more than 1,000,000 steps/,
  });
});

test("a crash of the parser is reported, and the next file is read [slow]", (t) => {
  t.throws(() => read(table(`range_key = ${"[".repeat(50_000)}${"]".repeat(50_000)}`)), {
    name: "InputError",
    message: /^cannot read main\.tf: the HCL parser failed \(/,
  });
  t.is(read(table("")).name, "notes");
});

/** Parses a source in a new process, after the statements in `setup`. */
function parseInProcess(module: URL, nodeFlags: readonly string[], setup: string, source: string) {
  const script = `const { parseTable } = await import("${module}"); ${setup};
    console.log(parseTable(fs.readFileSync(0, "utf8")).described.name)`;
  return spawnSync(
    process.execPath,
    [...nodeFlags, ...cacheArguments, "--input-type=module", "-e", script],
    { encoding: "utf8", input: source, timeout: 50_000 },
  );
}

test("a parser that cannot allocate its memory fails at once with the cause [needs package]", (t) => {
  // The sources cannot load under this limit, because type stripping is WebAssembly too.
  const module = pathToFileURL(`${installedPackage}/dist/aws/table-files/table-definition.js`);
  const { stderr } = parseInProcess(module, ["--wasm-max-mem-pages=1"], "", table(""));
  t.regex(stderr, /the HCL parser failed \(WebAssembly.*memory.*ulimit -v/i);
});

test("a parser that runs out of heap is an error, and not a hang or a crash [slow]", (t) => {
  // The thread's error event follows the timeout, which expires at once.
  const setup = `const { wait } = Atomics;
    Atomics.wait = (...args) => (Number.isFinite(args[3]) ? "timed-out" : wait(...args));
    process.on("worker", (thread) => thread.emit("error", new Error("out of heap")));
    try { parseTable(${JSON.stringify(table(""))}); } catch (error) { console.error(error.message); }
    Atomics.wait = wait;
    await new Promise(setImmediate)`;
  const module = new URL("./table-definition.ts", import.meta.url);
  const { status, stdout, stderr } = parseInProcess(module, [], setup, table(""));
  t.regex(stderr, /parser failed \(no response in 60 s.*ulimit -v/);
  t.deepEqual([status, stdout], [0, "notes\n"], stderr);
});
