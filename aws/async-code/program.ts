/** Runs ordinary asynchronous code as a role. */

import { existsSync, statSync } from "node:fs";
import { basename, dirname, extname, isAbsolute, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";
import { createUnsupportedError, InvariantViolation } from "../../sim/kernel/assert.ts";
import type { Address, Effects, Role } from "../../sim/kernel/role.ts";
import type { Deployment, Plan } from "../../sim/kernel/system.ts";
import { place } from "../../sim/kernel/topology.ts";
import { defaultFlushTime } from "../../sim/parts/replication/region.ts";
import { describeAny } from "../../sim/parts/requests/describe.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { captureCallSites, toPath } from "../clock/call-source.ts";
import { bundleProgram, type CompiledProgram } from "./bundle.ts";
import { copyData } from "./copy-data.ts";
import type { StepFailure } from "./event-loop.ts";
import type { ProgramOptions, ProgramSetup } from "./interface.ts";
import { type Envelope, type LoadRules, NodeProcess } from "./node-process.ts";
import type { StorageRecord } from "./storage.ts";

/** The state of a program's role, as invariants and `statusOf` see it. */
export interface ProgramState<View> {
  /** True until the program's function has returned its handlers. There is no view before then. */
  readonly isStarting: boolean;
  /** The result of the program's `view()`. */
  readonly view: View;
}

// biome-ignore lint/suspicious/noExplicitAny: the program's messages and records are its own.
export interface ProgramRole<View> extends Role<ProgramState<View>, any, any, ProgramSetup> {
  /** A protocol's `deploy` that runs the program on every machine: `node-a`, `node-a-2`, `node-b`. */
  deploy(plan: Plan, settings?: object): Deployment;
}

/** The kernel treats a role's state as plain data, so the process is kept beside it. */
const processes = new WeakMap<object, NodeProcess>();

/**
 * Returns a role that runs the default export of `file`, an ES module, CommonJS or TypeScript file,
 * with simulated timers, clocks and randomness. A relative path starts at the calling file.
 *
 * @throws RangeError if an option is invalid, or the file or one of its imports cannot be compiled
 */
// biome-ignore lint/suspicious/noExplicitAny: an untyped view must be readable without a cast.
export function program<View = any>(
  file: string | URL,
  options: ProgramOptions = {},
): ProgramRole<View> {
  const caller = captureCallSites(2)[1]?.getFileName() ?? "./file";
  const isPath = typeof file === "string" && !file.startsWith("file:");
  if (!isPath && !String(file).startsWith("file:"))
    throw new RangeError('program() needs the path of a file, such as "./node.ts"');
  const path = isPath ? resolve(dirname(toPath(caller)), file) : fileURLToPath(file);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile())
    throw new RangeError(`program(): cannot read ${path}: no such file`);
  const { bundle, rules } = loadProgram(path, resolveOptions(options, dirname(toPath(caller))));
  // The effects of a failed step are discarded, so its error carries the console output.
  const check = ({ printed }: NodeProcess, failure: StepFailure | undefined): void => {
    if (failure !== undefined)
      throw Object.assign(toError(failure, bundle), { printed: [...printed] });
  };
  const readState = (process: NodeProcess): ProgramState<View> => {
    check(process, process.updateView());
    return process.view as ProgramState<View>;
  };
  const role: ProgramRole<View> = {
    name: basename(path, extname(path)),
    start(self, setup, disk, at, effects) {
      const process = new NodeProcess(bundle, disk.records);
      const state = {
        get isStarting() {
          return process.handlers === undefined;
        },
      };
      // A copy can be compared with other nodes' views, whose objects have other prototypes.
      Object.defineProperty(state, "view", {
        get() {
          if (!state.isStarting) return copyData(readState(process).view);
          throw createUnsupportedError(
            `${self} has no view yet: skip a node whose state.isStarting`,
          );
        },
      });
      processes.set(state, process);
      check(process, process.start(self, setup, at, effects, rules));
      return state as ProgramState<View>;
    },
    handle(state, event, effects) {
      const process = processes.get(state)!;
      check(process, process.handle(event, effects));
    },
    readOpaqueState: (state) => (state.isStarting ? undefined : readState(processes.get(state)!)),
    describe,
    deploy({ zones }, settings = {}) {
      const machines = zones.flatMap(({ name: zone, machines: count }) =>
        Array.from({ length: count }, (_, index) => ({
          name: index === 0 ? `node-${zone}` : `node-${zone}-${index + 1}`,
          zone,
          flush: defaultFlushTime,
        })),
      );
      const nodes = machines.map(({ name }) => name as Address);
      const setup = { nodes, settings };
      const findEntry = (zone: string) =>
        nodes.find((node) => node === `node-${zone}`) ?? nodes[0]!;
      return {
        machines,
        placements: nodes.map((address) => place({ address, machine: address, role, setup })),
        entry: Object.fromEntries(zones.map(({ name }) => [name, findEntry(name)])),
        entryFailover: {
          alternatives: Object.fromEntries(
            nodes.map((node) => [node, nodes.filter((each) => each !== node)]),
          ),
        },
      };
    },
  };
  return role;
}

function resolveOptions(options: ProgramOptions, directory: string): ProgramOptions {
  validateOptions("program", options, { alias: true, conditions: true });
  const { alias = {}, conditions } = options;
  const isText = (value: unknown) => typeof value === "string" && value !== "";
  if (Object(alias) !== alias || Array.isArray(alias) || !Object.values(alias).every(isText))
    throw new RangeError('program(): expected an alias such as { leveldown: "memdown" }');
  if (conditions !== undefined && !(Array.isArray(conditions) && conditions.every(isText)))
    throw new RangeError('program(): expected conditions such as ["browser"]');
  const targets = Object.entries(alias).map(([name, target]) => {
    const path = target.startsWith(".") ? resolve(directory, target) : target;
    if (isAbsolute(path) && !existsSync(path))
      throw new RangeError(`program(): cannot read ${path} for the alias "${name}": no such file`);
    return [name, path];
  });
  return { ...options, alias: Object.fromEntries(targets) };
}

/**
 * Loads the modules on trial, and each time removes the last obstacle: it bundles a file with a
 * computed name, or defers the error of an add-on or object. An add-on must fail at first, because a
 * library may try one and fall back to JavaScript.
 */
function loadProgram(path: string, options: ProgramOptions) {
  const [deferred, computed] = [new Set<string>(), [] as string[]];
  const rules: LoadRules = { isDeferred: (name) => deferred.has(name), onMissingFile() {} };
  const effects = new Proxy({} as Effects<Envelope, StorageRecord>, { get: () => () => 0 });
  let bundle = bundleProgram(path, options, computed);
  for (;;) {
    let removeObstacle: (() => void) | undefined;
    const process = new NodeProcess(bundle, []);
    const failure = process.start("trial", undefined, 0, effects, {
      isDeferred(name) {
        if (!deferred.has(name)) removeObstacle = () => deferred.add(name);
        return deferred.has(name);
      },
      onMissingFile(file) {
        if (computed.includes(file)) return;
        removeObstacle = () => {
          computed.push(file);
          bundle = bundleProgram(path, options, computed);
        };
      },
    });
    if (!failure || process.isLoaded || !removeObstacle) return { bundle, rules };
    removeObstacle();
  }
}

const inspectOptions = { breakLength: Infinity, compact: true, depth: 4, maxArrayLength: 8 };

function describe(item: Envelope | StorageRecord): string {
  if (!("body" in item || "entries" in item)) return describeAny(item);
  const data = "entries" in item ? Object.fromEntries(item.entries) : item.body;
  const { kind, ...fields } = Object(data);
  const text = inspect(kind === item.kind ? fields : data, inspectOptions);
  return `${item.kind} ${text.length > 160 ? `${text.slice(0, 159)}…` : text}`;
}

/** A bug fails the run, and an unsupported feature is an error in the user's file. */
function toError({ kind, error }: StepFailure, bundle: CompiledProgram): Error {
  const { stack, name, message } = (error ?? {}) as Partial<Error>;
  const frames = (typeof stack === "string" ? stack.split("\n") : [])
    .filter((line) => /^\s+at /.test(line) && bundle.mapPositions(line) !== line)
    .map(bundle.mapPositions);
  if (kind === "unsupported") {
    const result = createUnsupportedError(String(message) + describeDependency(frames));
    result.stack = [`RangeError: ${result.message}`, ...frames].join("\n");
    return result;
  }
  // Relative paths make the reason the same on every machine.
  const places = frames.map((frame) =>
    frame.trim().replace(/(?:\/|[A-Z]:\\)[^()]*(?=:\d+\)?$)/, (file) =>
      relative(dirname(bundle.file), file)
        .replaceAll(sep, "/")
        .replace(/^.*node_modules\//, ""),
    ),
  );
  const isError = typeof message === "string";
  const text = kind === "endless loop" ? message : isError ? `${name}: ${message}` : inspect(error);
  return new InvariantViolation([`${kind}: ${text}`, ...places].join(", "));
}

/** Names the packages in a stack trace, from the innermost to the one that the program called. */
function describeDependency(frames: readonly string[]): string {
  const pattern = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/;
  const names = frames.flatMap((each) => pattern.exec(each.replaceAll(sep, "/"))?.[1] ?? []);
  const [name, ...callers] = new Set(names);
  if (name === undefined) return "";
  const chain = callers.length > 0 ? `, called by ${callers.join(" and ")}` : "";
  return ` (in the package ${name}${chain}). If no option of the library avoids this, replace the module or package that it uses, as in program(file, { alias: { NAME: "./replacement.js" } }), or try { conditions: ["browser"] }`;
}
