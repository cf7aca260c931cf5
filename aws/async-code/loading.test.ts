import test from "ava";
import * as q from "../../api/index.ts";
import { createScenario, readConsole, writeProgram } from "./programs.test-helper.ts";

/** The program prints what `main` of the package "library" returns. */
const withLibrary = (source: string, files = {}) => ({
  "node.mjs": `import { main } from "library";
    export default async () => (console.log(await main()), {});`,
  "node_modules/library/package.json": '{ "name": "library", "version": "3.0.0" }',
  "node_modules/library/index.js": source,
  ...files,
});

const print = (...args: Parameters<typeof writeProgram>) =>
  readConsole(createScenario(writeProgram(...args))).join("\n");

const addOns = {
  "node_modules/driver/index.js": `const { Database } = require("bindings")("driver");
    module.exports = class extends Database {};`,
  "node_modules/fast/index.js": 'module.exports = require("node-gyp-build")(__dirname);',
  "node_modules/unbuilt/index.js": 'module.exports = require("./build/Release/unbuilt").hash;',
};

test("unused add-ons and objects load, and an optional add-on still falls back [slow]", (t) => {
  const source = `let mask = () => "JavaScript";
    try { mask = require("fast").mask; } catch {}
    require("driver"); require("unbuilt"); require("./other.node"); require("dgram");
    const agent = new (require("http").Agent)();
    exports.main = mask;`;
  t.is(print(t, withLibrary(source, addOns)), "JavaScript");
});

test("using an add-on names its package, the caller and the way around it", (t) => {
  const files = withLibrary(
    'const Driver = require("driver"); exports.main = () => new Driver().name ?? "memory";',
    { ...addOns, "memory.cjs": "module.exports = class {};" },
  );
  t.throws(() => print(t, files), {
    instanceOf: RangeError,
    message: /add-on driver.*the package driver, called by library.*alias/,
  });
  const options = (folder: string) => ({ alias: { driver: `${folder}/memory.cjs` } });
  t.is(print(t, files, options), "memory");
});

test("an alias replaces a built-in module under both of its names", (t) => {
  const files = withLibrary('exports.main = () => require("net").id + require("node:net").id;', {
    "net.cjs": "exports.id = 21;",
  });
  const options = (folder: string) => ({ alias: { "node:net": `${folder}/net.cjs` } });
  t.is(print(t, files, options), "42");
});

test("conditions select another entry of a package [slow]", (t) => {
  const names = ["worker", "node", "browser"];
  const exports = Object.fromEntries(names.map((name) => [name, `./${name}.js`]));
  const files = withLibrary("", {
    "node_modules/library/package.json": JSON.stringify({ name: "library", exports }),
    ...Object.fromEntries(
      names.map((name) => [`node_modules/library/${name}.js`, `exports.main = () => "${name}";`]),
    ),
  });
  t.is(print(t, files), "node");
  for (const name of ["worker", "browser"])
    t.is(
      print(t, files, () => ({ conditions: [name] })),
      name,
    );
});

test("a missing browser replacement is named, and the original is not loaded instead [slow]", (t) => {
  const files = {
    "node_modules/library/package.json":
      '{ "name": "library", "browser": { "native": "portable" } }',
    "node_modules/native/index.js": 'exports.main = () => "native";',
  };
  const run = (source: string, installed = {}) =>
    print(t, withLibrary(source, { ...files, ...installed }), () => ({ conditions: ["browser"] }));
  const required = 'module.exports = require("native");';
  const message = /replaces native with portable, which is not installed/;
  for (const source of [required, 'export { main } from "native";'])
    t.throws(() => run(source), { instanceOf: RangeError, message });
  t.is(run(required, { "node_modules/portable/index.js": "exports.main = () => 1;" }), "1");
  t.is(run(`try { ${required} } catch { exports.main = () => 2; }`), "2");
  t.is(run('exports.main = () => 3; exports.unused = () => require("native");'), "3");
});

test("invalid and unused options are rejected", (t) => {
  for (const [options, message] of [
    [{ alias: { libary: "events" } }, /no module imports the alias "libary": did you mean library/],
    [{ alias: { library: false } }, /expected an alias such as/],
    [{ alias: { library: "absent" } }, /Could not resolve "absent"/],
    [{ alias: { library: "./absent.js" } }, /absent\.js for the alias "library": no such file/],
    [{ conditions: ["broswer"] }, /has the condition "broswer": did you mean browser/],
    [{ conditions: "browser" }, /expected conditions such as/],
  ] as const)
    t.throws(() => writeProgram(t, withLibrary(""), () => options as never), { message });
});

test("a package reads its own files, and no others", (t) => {
  const files = {
    "node_modules/library/lib/data.txt": "text",
    "node_modules/library/lib/plugin.js": 'module.exports = require("../shared.js");',
    "node_modules/library/shared.js": "module.exports = {};",
    "node_modules/library/lib/read.mjs": `import { readFile } from "node:fs/promises";
      import { createRequire } from "node:module";
      export const { version } = createRequire(import.meta.url)("../package.json");
      export const read = () => readFile(new URL("data.txt", import.meta.url), "utf8");`,
  };
  const source = `const fs = require("fs");
    const { read, version } = require("./lib/read.mjs");
    const [data, plugin] = fs.readdirSync(__dirname + "/lib").map((it) => __dirname + "/lib/" + it);
    const isShared = require(plugin) === require("./shared.js");
    exports.main = async () => [
      fs.readFileSync(data, "utf8"), await read(), version, isShared, fs.existsSync("/etc"),
      await new Promise((done) => fs.readFile(data + "x", (error) => done(error.code))),
    ].join();`;
  t.is(print(t, withLibrary(source, files)), "text,text,3.0.0,true,false,ENOENT");
  const outside = 'exports.main = () => require("fs").readFileSync(__dirname + "/../../../x");';
  t.throws(() => print(t, withLibrary(outside)), { message: /only read its own files/ });
});

test("WebAssembly compiles, and os has the same values on every machine", (t) => {
  // (module (func (export "f") (result i32) i32.const 42))
  const module = "0061736d010000000105016000017f03020100070501016600000a06010400412a0b";
  const source = `const os = require("os");
    const bytes = Buffer.from("${module}", "hex");
    exports.main = async () => [
      (await WebAssembly.instantiate(bytes)).instance.exports.f(),
      (await WebAssembly.instantiate(await WebAssembly.compile(bytes))).exports.f(),
      await WebAssembly.compile(bytes.subarray(1)).catch(({ name }) => name),
      os.tmpdir(), os.cpus().length, os.totalmem(), Object.keys(os.networkInterfaces()),
    ].join();`;
  t.is(print(t, withLibrary(source)), "42,42,CompileError,/tmp,1,8589934592,lo");
});

test("setImmediate takes microseconds, keeps its order and can be canceled", (t) => {
  const source = `exports.main = async () => {
    const order = [];
    setTimeout(() => order.push("timeout"));
    for (const name of "ab") setImmediate(() => (order.push(name), setImmediate(() => order.push(name + name))));
    clearImmediate(setImmediate(() => order.push("canceled")));
    for (let turn = 0; turn < 100; turn += 1) await new Promise(setImmediate);
    for (let turn = 0; turn < 100; turn += 1) await require("timers/promises").setImmediate();
    return order + " " + performance.now();
  };`;
  t.is(print(t, withLibrary(source)), "a,b,aa,bb,timeout 2");
});

test("an endless chain of setImmediate is rejected, also by fuzz [slow]", (t) => {
  const source = "export default () => ((function poll() { setImmediate(poll); })(), {});";
  const scenario = createScenario(writeProgram(t, source));
  const message = /chain of 100,000 setImmediate callbacks has not ended/;
  t.throws(() => q.simulate(scenario), { instanceOf: RangeError, message });
  t.throws(() => q.fuzz(scenario, { seeds: 1 }), { message });
});
