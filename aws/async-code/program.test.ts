import { spawnSync } from "node:child_process";
import test from "ava";
import * as q from "../../api/index.ts";
import { buildSmallGroup } from "../../scenarios/engine/model-checker/small-group.ts";
import { createScenario, findFailure, readConsole, writeProgram } from "./programs.test-helper.ts";

const atStart = (body: string, imports = ""): string =>
  `${imports}\nexport default async (node) => {\n${body}\nreturn {};\n};`;

const store = (write: string): string => `export default ({ storage }) => ({
  async onRequest({ kind, key, value }) {
    if (kind === "get") return { value: await storage.get(key) };
    ${write} storage.put(key, value);
    return {};
  },
});`;

const durable = [q.holds(q.linearizable), q.holds(q.acknowledgedWritesSurvive)];

test("callbacks run in the same order as in Node.js [slow]", (t) => {
  const imports = `import { EventEmitter, on, once } from "node:events";
    import { Readable } from "node:stream";
    import { setTimeout as sleep } from "node:timers/promises";
    import { callbackify, promisify } from "node:util";`;
  const body = `await sleep(1);
    await new Promise((resolve) => setTimeout(() => {
      setTimeout(() => resolve(console.log("timer")), 2);
      Promise.resolve().then(() => { console.log("promise"); process.nextTick(console.log, "late tick"); })
        .then(() => console.log("second promise"));
      queueMicrotask(() => console.log("microtask"));
      process.nextTick(() => { console.log("tick"); process.nextTick(console.log, "nested tick"); });
      console.log("sync");
    }));
    for await (const item of Readable.from(["x", "y"])) console.log(item);
    const emitter = new EventEmitter();
    setImmediate(() => emitter.emit("go", 7));
    console.log(await once(emitter, "go"), await promisify((done) => done(null, 8))());
    await Promise.reject("host callback").catch(console.log);
    console.log(await promisify(callbackify(async () => 9))());
    const alive = setInterval(() => emitter.emit("tick", 1), 40);
    await once(emitter, "never", { signal: AbortSignal.timeout(1) }).catch(({ code }) => console.log(code));
    for await (const args of on(emitter, "tick")) { console.log(args); break; }
    clearInterval(alive);
    console.log(emitter.eventNames());
    console.log(await promisify(setTimeout)(1, "promisified"), node.send instanceof Function);`;
  const real = spawnSync(
    process.execPath,
    ["--input-type=module", "-e", `${imports} const node = { send() {} }; ${body}`],
    { encoding: "utf8", env: {} },
  );
  const lines = readConsole(createScenario(writeProgram(t, atStart(body, imports))));
  t.is(lines.length, 17);
  t.deepEqual(lines, real.stdout.trim().split("\n"));
});

test("an emitter with captureRejections reports a listener's rejection", (t) => {
  const body = `for (const hasHandler of [false, true]) {
      const emitter = new EventEmitter({ captureRejections: true });
      if (hasHandler) emitter[EventEmitter.captureRejectionSymbol] = console.log;
      emitter.on(EventEmitter.errorMonitor, (error) => console.log("monitor", error));
      emitter.on("error", (error) => console.log("error", error));
      emitter.once("go", () => Promise.reject("no"));
      console.log(emitter.emit("go", 7), emitter.emit("go", 8));
    }`;
  const node = writeProgram(t, atStart(body, 'import { EventEmitter } from "node:events";'));
  const expected = ["true false", "true false", "monitor no", "error no", "no go 7"];
  t.deepEqual(readConsole(createScenario(node)), expected);
});

test("ES modules are strict, and a CommonJS module only if it says so", (t) => {
  const isStrict = "(function () { return this === undefined; })()";
  const imports = 'import old from "./old.cjs"; import strict from "./strict.cjs";';
  const node = writeProgram(t, {
    "node.ts": atStart(`console.log(${isStrict}, ...old, strict);`, imports),
    "old.cjs": `undeclared = ${isStrict}; module.exports = [undeclared, require("./new.mjs").is];`,
    "new.mjs": `export const is = ${isStrict};`,
    "strict.cjs": `"use strict"; module.exports = ${isStrict};`,
  });
  t.deepEqual(readConsole(createScenario(node)), ["true false true true"]);
});

test("clocks are virtual, and only Date follows a clock jump", (t) => {
  const node = writeProgram(
    t,
    atStart(`const [date, now, hr] = [Date.now(), performance.now(), process.hrtime.bigint()];
      await new Promise((resolve) => AbortSignal.timeout(500).addEventListener("abort", resolve));
      console.log(new Date(date).toISOString(), Date.now() - date, performance.now() - now, process.hrtime.bigint() - hr);`),
  );
  const faults = [q.clockJump({ machine: "node-a", by: q.seconds(2), from: q.ms(100) })];
  t.deepEqual(readConsole(createScenario(node, { faults })), [
    "2026-01-01T00:00:00.000Z 2500 500 500000000n",
  ]);
});

test("every random source depends only on the seed", (t) => {
  const sources = `Math.random(), crypto.randomUUID(), randomInt(1e9), randomBytes(8).toString("hex"),
    crypto.getRandomValues(new Uint32Array(1))[0]`;
  const imports = 'import { randomBytes, randomInt } from "node:crypto";';
  const scenario = createScenario(
    writeProgram(t, atStart(`for (const each of [${sources}]) console.log(each);`, imports)),
  );
  const [first, other] = [readConsole(scenario, 1), readConsole(scenario, 2)];
  t.deepEqual(readConsole(scenario, 1), first);
  t.deepEqual(
    first.map((line, index) => line === other[index]),
    Array(5).fill(false),
  );
});

test("TypeScript, CommonJS, JSON and top-level await load together", (t) => {
  const node = writeProgram(t, {
    "node.ts": `import type { ProgramNode } from "quorate";
      import double from "./double.cjs";
      enum Color { red = 21 }
      const { default: data } = await import("./data.json");
      export default ({ self }: ProgramNode) => (console.log(self, double(Color.red), data.n), {});`,
    "double.cjs": "module.exports = (n) => n * 2;",
    "data.json": '{ "n": 3 }',
  });
  t.deepEqual(readConsole(createScenario(node)), ["node-a 42 3"]);
});

test("a crash discards module state, globals and timers, and nodes share none", (t) => {
  const node = writeProgram(
    t,
    `let starts = 0;
    export default async ({ self, storage }) => {
      globalThis.count = (globalThis.count ?? 0) + 1;
      const stored = ((await storage.get("starts")) ?? 0) + 1;
      await storage.put("starts", stored);
      setTimeout(() => console.log(self, ++starts, count, stored), 300);
      return {};
    };`,
  );
  const faults = [q.crash({ machine: "node-a", from: q.ms(100), until: q.ms(200) })];
  t.deepEqual(readConsole(createScenario(node, { zones: "ab", faults })), [
    "node-b 1 1 1",
    "node-a 1 1 2",
  ]);
});

test("a message is a copy, keeps its types, and waits for a node that is starting", (t) => {
  const node = writeProgram(
    t,
    `export default async ({ self, peers, send }) => {
      const message = { type: "hello", map: new Map([[1, [2n]]]), bytes: Buffer.from("hi"), none: undefined };
      if (self === "node-a") send(peers[0], message);
      else await new Promise((resolve) => setTimeout(resolve, 100));
      message.map.clear();
      return { onMessage: (from, m) => console.log(from, m.map instanceof Map, m.map.get(1), String(m.bytes), "none" in m) };
    };`,
  );
  t.deepEqual(readConsole(createScenario(node, { zones: "ab" })), ["node-a true [ 2n ] hi true"]);
});

test("storage applies a batch at once, and reads see only completed writes", (t) => {
  const body = `const { storage } = node;
    const written = storage.batch([["k/2", { n: 2 }], ["k/1", 1], ["other", 3]]);
    console.log(await storage.get("k/1"));
    await written;
    await storage.delete("other");
    console.log(JSON.stringify([await storage.entries("k/"), await storage.get("other")]));`;
  t.deepEqual(readConsole(createScenario(writeProgram(t, atStart(body)))), [
    "undefined",
    '[[["k/1",1],["k/2",{"n":2}]],null]',
  ]);
});

test("fuzzing finds a response that does not wait for storage, and passes one that does [slow]", (t) => {
  const toScenario = (write: string) =>
    createScenario(writeProgram(t, store(write)), {}, {}, durable);
  t.is(q.fuzz(toScenario("await"), { seeds: 10 }).runsWithFaults > 5, true);
  t.throws(() => q.fuzz(toScenario("void"), { seeds: 100 }), { instanceOf: q.CheckFailure });
});

test("the final reads find a lost write among a million keys", (t) => {
  const workload = q.openLoop({
    arrivals: q.poisson({ perSecond: 20 }),
    writes: 1,
    keys: q.uniformKeys({ keys: 1_000_000 }),
  });
  const node = writeProgram(
    t,
    "export default () => ({ onRequest: () => ({ value: undefined }) });",
  );
  const scenario = createScenario(node, { workload }, {}, [q.holds(q.acknowledgedWritesSurvive)]);
  t.is(findFailure(scenario)?.name, "acknowledged-writes-survive");
});

test("a violation is reported before a later exception", (t) => {
  const node = writeProgram(
    t,
    "export default () => (setTimeout(() => null.x, 900), { onRequest: () => ({ value: undefined }) });",
  );
  t.is(findFailure(createScenario(node, {}, {}, [q.holds(q.linearizable)]))?.name, "linearizable");
});

test("a duplicated request reaches the program once, also in check mode", (t) => {
  const faults = [q.duplication({ share: 1, delay: q.ms(200), from: q.ms(0), until: q.ms(900) })];
  const scenario = createScenario(writeProgram(t, store("await")), { faults }, {}, durable);
  const result = q.simulate(scenario);
  t.is(result.verdict, "holds");
  const checked = q.simulate(scenario, { check: true });
  t.deepEqual([checked.verdict, checked.fingerprint], ["holds", result.fingerprint]);
});

test("invariants get comparable copies of the views", (t) => {
  const node = writeProgram(t, "export default () => ({ view: () => ({ list: [new Map()] }) });");
  const views: unknown[] = [];
  const check = q.defineFinalCheck({
    ...{ name: "views", statement: "Collects the views.", source: "test" },
    check(world) {
      views.push(...world.instancesOf(node).map(({ state }) => state.view));
      return { verdict: "holds", checked: 1, reason: "collected" };
    },
  });
  q.simulate(createScenario(node, { zones: "ab" }, {}, [q.holds(check)]));
  t.deepEqual(views.slice(0, 2), [{ list: [new Map()] }, { list: [new Map()] }]);
});

test("logInvariants skip a starting node, and check it afterward", (t) => {
  const node = writeProgram(
    t,
    `export default async ({ storage }) => {
      await storage.put("term", 1);
      return { view: () => ({ term: 1, log: [] }) };
    };`,
  ) as q.ProgramRole<{ term: number; log: [] }>;
  const invariants = q.logInvariants({
    role: node,
    term: ({ view }) => view.term,
    isLeader: () => true,
    log: ({ view }) => view.log,
    commitIndex: () => 0,
  });
  const status = q.statusOf(node, ({ view }) => ({ text: `${view.term}`, state: "serving" }));
  const scenario = createScenario(
    node as never,
    { zones: "ab" },
    { checks: { invariants }, status },
  );
  t.is(findFailure(scenario)?.name, "election-safety");
});

test("a view can still be read after its node has failed", (t) => {
  const node = writeProgram(
    t,
    "export default () => (setTimeout(() => null.x, 5), { view: () => ({ term: 1 }) });",
  );
  const invariants = q.logInvariants({
    role: node as q.ProgramRole<{ term: number }>,
    term: ({ view }) => view.term,
    isLeader: () => true,
    log: () => [],
    commitIndex: () => 0,
  });
  t.is(findFailure(createScenario(node, {}, { checks: { invariants } }))?.name, "assertions");
});

const failures = {
  'void (async function save() { await null;\nthrow new Error("lost"); })();':
    /^unhandled rejection: Error: lost, at save \(node\.mjs:4\)/,
  'Promise.resolve(Promise.reject("text"));': /^unhandled rejection: 'text'/,
  'void (async () => new Promise((_, fail) => setTimeout(fail, 5, new Error("late"))))();':
    /^unhandled rejection: Error: late/,
  'class Mine extends Promise {}\nMine.reject(new Error("mine"));':
    /^unhandled rejection: Error: mine/,
  "setTimeout(() => null.x, 5);": /^uncaught exception: TypeError: .*node\.mjs:3.*timer timeout-0/,
  "queueMicrotask(() => null.x);": /^uncaught exception: TypeError/,
  'const target = new EventTarget(); target.addEventListener("x", () => null.x); target.dispatchEvent(new Event("x"));':
    /^uncaught exception: TypeError/,
  "await node.storage.batch([{ type: 'put' }]);":
    /storage\.batch needs a list of \[key, value\] pairs/,
  "process.exit(1);": /^uncaught exception: Error: process\.exit\(1\)/,
  'node.send("node-z", {});': /cannot send to "node-z": expected node-a/,
  'node.send("node-a", { done() {} });': /cannot send, store or copy a function/,
  "for (;;) try { while (true); } catch {}": /^endless loop: .*node\.mjs:3/,
  "const end = Date.now() + 5; do {} while (Date.now() < end);": /^endless loop/,
  "while (true) await null;": /^endless loop/,
  "(function again() { Promise.resolve().then(again); })();": /^endless loop/,
  "(async function again() { await null; again(); })();": /^endless loop/,
  "(function again() { process.nextTick(again); })();": /^endless loop/,
};

for (const [body, reason] of Object.entries(failures)) {
  test(`the run fails: ${body.replace("\n", " ")} [slow]`, (t) => {
    t.regex(findFailure(createScenario(writeProgram(t, atStart(body))))?.reason ?? "", reason);
  });
}

test("a rejection that gets a handler in time does not fail the run", (t) => {
  const body = `const fail = async () => { await null; throw new Error("x"); };
    const early = fail();
    await null; await null; await null;
    await early.catch(() => {});
    try { await fail(); } catch {}
    try { await (async () => fail())(); } catch {}
    try { await Promise.all([fail(), fail()]); } catch {}
    await Promise.race([1, new Promise((_, reject) => setTimeout(reject, 5))]);
    await Promise.allSettled([fail(), Promise.any([fail()])]);
    try { for await (const _ of [fail()]); } catch {}
    try { for await (const _ of (async function* () { yield fail(); })()); } catch {}
    try { await { then: (_, reject) => setTimeout(reject, 1) }; } catch {}
    class Mine extends Promise {}
    try { await Mine.reject(1); } catch {}
    await new Promise((resolve) => setTimeout(resolve, 10));
    console.log("done");`;
  const scenario = createScenario(writeProgram(t, atStart(body)));
  t.deepEqual(readConsole(scenario), ["done"]);
});

const unsupported = {
  [atStart("try { net.connect(1); } catch {}", 'import net from "node:net";')]:
    /cannot use net\.connect: sockets are not simulated/,
  [atStart('await readFile("x");', 'import { readFile } from "fs/promises";')]:
    /cannot use fs\.readFile\("x"\): files are not simulated, so use node\.storage/,
  'import fs from "fs"; fs.promises.open("x"); export default () => ({});':
    /cannot use fs\/promises\.open/,
  [atStart('await fetch("/x");')]: /cannot use fetch: sockets/,
  'import load from "node-gyp-build"; load("/x/db").open(); export default () => ({});':
    /the native add-on quorate-program-/,
  [atStart('require("./build/addon.node");')]: /the native add-on .*addon\.node/,
  [atStart("generateKeyPairSync();", 'import { generateKeyPairSync } from "crypto";')]:
    /cannot use crypto\.generateKeyPairSync/,
  [atStart("await assert.rejects(async () => null.x);", 'import assert from "assert";')]:
    /cannot wait for a promise of a Node\.js module/,
  [atStart("await new Promise(() => {});")]: /never returns its handlers/,
  [atStart("require(node.self);")]: /Cannot find module 'node-a'/,
  "export const main = () => ({});": /default export must be a function/,
  "export default () => ({ onMesage() {} });": /unknown handler "onMesage".*onMessage/,
  "export default () => ({ onRequest: () => 5 });":
    /onRequest returned 5 for a (get|put): expected/,
  "export default () => ({ onRequest: () => ({}) });":
    /returned \{\} for a get: expected \{ value \}/,
  "export default () => {": /node\.mjs:1: Unexpected end of file/,
  'import "missing-package";': /node\.mjs:1: Could not resolve "missing-package"/,
};

for (const [source, message] of Object.entries(unsupported)) {
  test(`a program is rejected: ${message.source}`, (t) => {
    t.throws(() => q.simulate(createScenario(writeProgram(t, source))), {
      instanceOf: RangeError,
      message,
    });
  });
}

test("a library can try a file while it loads, and do without it", (t) => {
  const imports =
    'import fs from "fs"; try { fs.readFileSync("x"); } catch { console.log("none"); }';
  t.deepEqual(readConsole(createScenario(writeProgram(t, atStart("", imports)))), ["none"]);
});

test("a missing file and the model checker get clear errors", (t) => {
  t.throws(() => q.program("./missing.ts"), { message: /async-code.missing\.ts: no such file/ });
  const scenario = createScenario(writeProgram(t, store("await")));
  t.throws(() => buildSmallGroup(scenario, undefined, {}), { message: /Use "quorate fuzz"/ });
});

function toPlainScenario(handle: q.AnyRole["handle"]): q.Scenario {
  const role = { name: "store", start: () => ({}), handle };
  const address = q.toAddress("node");
  const deploy = () => ({
    machines: [{ name: address, zone: "a" }],
    placements: [q.place({ address, machine: address, role, setup: {} })],
    entry: { a: address },
  });
  return createScenario(undefined as never, {}, { deploy });
}

test("a plain role that returns a promise is rejected, in every mode", (t) => {
  const scenario = toPlainScenario(async (_state, _event, effects) => {
    await null;
    effects.mark("late");
  });
  const message = /handle\(\) of the role "store" returned a promise.*use program\(file\)/;
  t.throws(() => q.simulate(scenario), { message });
  t.throws(() => q.simulate(scenario, { check: true }), { message });
});

test("a plain role that uses its effects after it has returned gets an error", (t) => {
  let useLater = () => {};
  q.simulate(toPlainScenario((_state, _event, effects) => (useLater = () => effects.mark("late"))));
  t.throws(useLater, { message: /used `effects` after its handler returned/ });
});
