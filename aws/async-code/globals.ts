/** The globals and built-in modules of a node: Node.js, but deterministic and without I/O. */

import { createRequire, isBuiltin } from "node:module";
import { basename, isAbsolute } from "node:path";
import util from "node:util";
import { createUnsupportedError } from "../../sim/kernel/assert.ts";
import { createTemporalNow, createVirtualDate, hrtime, performanceNow } from "../clock/date.ts";
import { random } from "../clock/random.ts";
import { scheduler, timeout, timerPromises } from "../clock/timer-promises.ts";
import { timers } from "../clock/timers.ts";
import { addOnLoaders, type CompiledProgram } from "./bundle.ts";
import { copyData } from "./copy-data.ts";
import type { EventLoop } from "./event-loop.ts";
import {
  createFileReaders,
  describeMissingReplacement,
  findBrowserReplacement,
  findPackageFolder,
} from "./package-files.ts";

export interface GlobalsHost {
  readonly loop: EventLoop;
  readonly hostname: string;
  readonly bundle: CompiledProgram;
  /** Evaluates the bundled files that are loaded by a computed name. */
  readonly loaders: ReadonlyMap<string, () => unknown>;
  print(text: string): void;
  /** Throws, because the program used something that cannot be simulated. */
  reject(problem: string): never;
  /** True if this add-on or object is created as a placeholder, which is rejected only on use. */
  isDeferred(name: string): boolean;
  /** Reports an installed file that is not in the bundle. */
  onMissingFile(file: string): void;
}

const loadBuiltin = createRequire(import.meta.url);

/** Buffer and TextEncoder produce the simulator's typed arrays, so the node must use them too. */
const sharedGlobals = `AbortController ArrayBuffer atob BigInt64Array BigUint64Array btoa Buffer
  CustomEvent DataView DOMException Event EventTarget Float32Array Float64Array Int8Array Int16Array
  Int32Array TextDecoder TextEncoder Uint8Array Uint8ClampedArray Uint16Array Uint32Array URL
  URLSearchParams`.split(/\s+/);

/** The modules, or the functions of them, whose results depend only on their arguments. */
const pureFunctions: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries(
    "assert buffer constants path punycode querystring string_decoder url util"
      .split(" ")
      .map((name) => [name, /./]),
  ),
  crypto:
    /^(create(Hash|Hmac|Cipheriv|Decipheriv|SecretKey)|hash|timingSafeEqual|getHashes|(pbkdf2|scrypt|hkdf)Sync)$/,
  net: /^isIP/,
  v8: /^(de)?serialize$/,
  zlib: /Sync$/,
};

const isInstance = Function.prototype[Symbol.hasInstance];

const socketAdvice = "sockets are not simulated, so send messages with node.send";

function getAdvice(name: string): string {
  if (name.startsWith("fs"))
    return "files are not simulated, so use node.storage; a package can only read its own files";
  return /^(net|dgram|dns|http|tls)/.test(name) ? socketAdvice : "it is not simulated";
}

/** Every property of a placeholder is the placeholder again, and calling it calls `use`. */
function createPlaceholder(use: () => never): object {
  const placeholder: object = new Proxy(use, {
    // It must not look like a promise or a compiled ES module.
    get: (target, key) =>
      key in target || key === "then" || key === "__esModule"
        ? Reflect.get(target, key)
        : placeholder,
  });
  return placeholder;
}

/** Installs the node's globals, and returns its `require` for the modules outside the bundle. */
export function installGlobals(host: GlobalsHost): (name: string) => unknown {
  const { loop, reject } = host;
  const { realm } = loop;
  const forbid = (name: string, advice = getAdvice(name)) =>
    // A class may extend this function, so it cannot be an arrow function.
    function forbidden(): never {
      if (new.target && host.isDeferred(name)) return createPlaceholder(forbid(name)) as never;
      return reject(`a program cannot use ${name}: ${advice}`);
    };
  const loadAddOn = (name: string): object => {
    const use = forbid(`the native add-on ${basename(name)}`);
    return host.isDeferred(name) ? createPlaceholder(use) : use();
  };
  const files = createFileReaders(host.bundle.packages, loop.Promise, forbid);
  const { random: mathRandom, ...randomFunctions } = random;
  const { getRandomValues, randomUUID } = random;
  const subtle = new Proxy({}, { get: (_, key) => forbid(`crypto.subtle.${String(key)}`) });
  const webcrypto = { getRandomValues, randomUUID, subtle };
  const performance = { now: performanceNow, timeOrigin: 0, mark() {}, measure() {} };
  const [console, process] = [createConsole(host), createProcess(host)];
  const VirtualDate = createVirtualDate(realm.Date);
  VirtualDate.prototype.constructor = VirtualDate;
  for (const name of sharedGlobals) Reflect.set(realm, name, Reflect.get(globalThis, name));
  Object.assign(realm, timers, {
    global: realm,
    console,
    process,
    performance,
    crypto: webcrypto,
    Date: VirtualDate,
    AbortSignal: new Proxy(AbortSignal, {
      get: (real, key) => (key === "timeout" ? timeout : Reflect.get(real, key)),
    }),
    queueMicrotask: loop.queueMicrotask,
    structuredClone: (data: unknown) => copyData(data, realm),
    fetch: forbid("fetch", socketAdvice),
    WebSocket: forbid("WebSocket", socketAdvice),
    // The times of garbage collections differ between runs, so no object is ever collected.
    FinalizationRegistry: class {
      register(): void {}
      unregister(): void {}
    },
    WeakRef: class {
      readonly deref: () => object;
      constructor(target: object) {
        this.deref = () => target;
      }
    },
  });
  realm.Math.random = mathRandom;
  realm.Atomics.wait = forbid("Atomics.wait");
  const { Temporal, WebAssembly } = realm as object as { Temporal?: never; WebAssembly?: never };
  if (Temporal) Object.assign(Reflect.get(Temporal, "Now"), createTemporalNow(Temporal));
  if (WebAssembly) Object.assign(WebAssembly, createCompilers(WebAssembly, loop));
  // What Node's modules and `node` provide belongs to the simulator's realm.
  for (const name of ["Array", "Error", "Function", "Object", "RangeError", "TypeError"] as const) {
    const [own, outer] = [realm[name], globalThis[name]];
    Object.defineProperty(own, Symbol.hasInstance, {
      value(this: unknown, value: unknown): boolean {
        return isInstance.call(this, value) || (this === own && value instanceof outer);
      },
    });
  }

  const modules: Record<string, unknown> = {
    console,
    process,
    timers: { ...timers },
    "timers/promises": { ...timerPromises, scheduler },
    perf_hooks: { performance },
    "abort-controller": { AbortController, AbortSignal: realm.AbortSignal },
  };
  const overrides: Readonly<Record<string, object>> = {
    crypto: { ...randomFunctions, webcrypto, subtle, pseudoRandomBytes: random.randomBytes },
    module: { createRequire: (base: string) => (name: string) => require(name, base) },
    os: createOs(host.hostname),
    fs: { ...files, promises: restrictModule("fs/promises", files.promises) },
    "fs/promises": files.promises,
    worker_threads: { isMainThread: true, threadId: 0, parentPort: null, workerData: null },
    tty: { isatty: () => false },
    util: {
      promisify: createPromisify(loop),
      debuglog: () => () => {},
      deprecate: (f: object) => f,
    },
  };
  function require(specifier: string, base?: string): unknown {
    const name = specifier.replace(/^node:/, "");
    if (addOnLoaders.includes(name))
      return () => loadAddOn(findPackageFolder(host.bundle.findCaller()));
    if (name === "quorate") reject('a program can import only types from "quorate"');
    if (!(name in modules) && !isBuiltin(specifier))
      return requireFile(specifier, base ?? host.bundle.findCaller());
    modules[name] ??= restrictModule(name, overrides[name]);
    return modules[name];
  }
  function requireFile(name: string, base: string): unknown {
    const specifier = (host.bundle.isForBrowser && findBrowserReplacement(name, base)) || name;
    const file = findModule(specifier, base);
    const path = file ?? specifier;
    if (path.endsWith(".node")) return loadAddOn(path);
    if (host.loaders.has(path)) return host.loaders.get(path)!();
    const problem = file
      ? "a computed name can be required only while the modules load"
      : specifier === name
        ? "it is not installed or not built"
        : describeMissingReplacement(name, specifier);
    if (file) host.onMissingFile(file);
    else if ((path.startsWith(".") || isAbsolute(path)) && host.isDeferred(path))
      return createPlaceholder(forbid(basename(path), problem));
    const text = `Cannot find module '${specifier}': ${problem}`;
    const cause = createUnsupportedError(text);
    throw Object.assign(new realm.Error(text, { cause }), { code: "MODULE_NOT_FOUND" });
  }
  function restrictModule(name: string, own: object = {}): object {
    const allowed = pureFunctions[name.split("/")[0]!];
    return restrict(loadBuiltin(`node:${name}`), own, (key, real) =>
      allowed?.test(key) ? real : forbid(`${name}.${key}`),
    );
  }
  return require;
}

function findModule(specifier: string, base: string): string | undefined {
  try {
    return createRequire(base).resolve(specifier);
  } catch {
    return undefined;
  }
}

/** Returns a view of a module with its functions filtered. Changes to it stay in the view. */
function restrict(
  module: object,
  overrides: object,
  filter: (key: string, real: unknown) => unknown,
): object {
  const own: object = typeof module === "function" ? module.bind(undefined) : {};
  Object.assign(own, overrides);
  for (const key of Object.keys(module)) {
    if (Object.hasOwn(own, key)) continue;
    const set = (value: unknown) => Object.defineProperty(own, key, { value, writable: true });
    const get = (): unknown => {
      const real: unknown = Reflect.get(module, key);
      if (typeof real === "function") return filter(key, real);
      return key === "promises" ? restrict(real as object, {}, filter) : real;
    };
    Object.defineProperty(own, key, { get, set, enumerable: true, configurable: true });
  }
  return own;
}

function createConsole({ print }: GlobalsHost): object {
  const log = (...args: unknown[]): void => print(util.format(...args));
  const names = "log info debug warn error trace dir table group groupEnd time timeEnd count";
  return {
    ...Object.fromEntries(names.split(" ").map((name) => [name, log])),
    assert: (isTrue: unknown, ...args: unknown[]) => isTrue || log("Assertion failed:", ...args),
  };
}

/** The values are fixed, so that a library takes the same paths on every machine. */
function createProcess({ loop, print }: GlobalsHost): object {
  const output = {
    write(text: unknown): boolean {
      print(String(text).trimEnd());
      return true;
    },
  };
  const ignore = (): object => process;
  const process = {
    [Symbol.toStringTag]: "process",
    ...{ env: {}, argv: [], execArgv: [], pid: 1, platform: "linux", arch: "x64" },
    ...{ version: "v20.19.0", versions: { node: "20.19.0" }, release: { name: "node" } },
    ...{ on: ignore, once: ignore, off: ignore, removeListener: ignore, emit: () => false },
    stdout: output,
    stderr: output,
    emitWarning: output.write,
    nextTick: loop.nextTick,
    hrtime,
    uptime: () => performanceNow() / 1_000,
    cwd: () => "/",
    listeners: () => [],
    memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }),
    exit: (code = 0) => loop.abort("uncaught exception", new Error(`process.exit(${code})`)),
  };
  return process;
}

function createOs(hostname: string): object {
  const times = { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 };
  const loopback = { address: "127.0.0.1", netmask: "255.0.0.0", family: "IPv4", internal: true };
  const values = {
    ...{ hostname, platform: "linux", type: "Linux", release: "6.0.0", version: "1" },
    ...{ arch: "x64", machine: "x86_64", endianness: "LE", tmpdir: "/tmp", homedir: "/" },
    ...{ totalmem: 2 ** 33, freemem: 2 ** 32, loadavg: [0, 0, 0], uptime: 0 },
    ...{ availableParallelism: 1, cpus: [{ model: "simulated", speed: 1_000, times }] },
    networkInterfaces: { lo: [{ ...loopback, mac: "00:00:00:00:00:00", cidr: "127.0.0.1/8" }] },
    userInfo: { uid: 1_000, gid: 1_000, username: "node", homedir: "/", shell: null },
  };
  const functions = Object.entries(values).map(([name, value]) => [name, () => value]);
  return { ...Object.fromEntries(functions), EOL: "\n", devNull: "/dev/null" };
}

type Constructor = new (...args: unknown[]) => object;

/** V8's own functions compile on other threads, and finish in real time. */
function createCompilers(
  { Module, Instance }: Record<"Module" | "Instance", Constructor>,
  loop: EventLoop,
): object {
  const compile = (bytes: unknown) =>
    new loop.Promise((resolve) => resolve(bytes instanceof Module ? bytes : new Module(bytes)));
  const instantiate = (source: unknown, imports: unknown) =>
    compile(source).then((module) => {
      const instance = new Instance(module, imports);
      return module === source ? instance : { module, instance };
    });
  return { compile, instantiate };
}

/** Node's own `promisify` would create its promises outside the node's event loop. */
function createPromisify(loop: EventLoop): object {
  const { custom } = util.promisify;
  const promisify = (original: (...args: unknown[]) => void): unknown =>
    Reflect.get(original, custom) ??
    function promisified(this: unknown, ...args: unknown[]) {
      return new loop.Promise((resolve, reject) => {
        original.call(this, ...args, (error: unknown, value: unknown) =>
          error ? reject(error) : resolve(value),
        );
      });
    };
  return Object.assign(promisify, { custom });
}
