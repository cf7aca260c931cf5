/** Loads scenarios from the user's own files, as in `quorate run ./mine.mjs`. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import type { CustomTarget } from "../../../scenarios/engine/fuzz/custom-target.ts";
import type { FuzzGenerator } from "../../../scenarios/engine/fuzz/fuzz-scenario.ts";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import { fileEditors } from "../../../scenarios/engine/overrides/edit-scenario.ts";
import { validateAnswer, validateLead } from "../../../scenarios/engine/runner/evaluate/lead.ts";
import { prepare } from "../../../scenarios/engine/runner/prepare/prepare.ts";
import {
  acceptScenario,
  mapScenario,
  type Scenario,
  type ScenarioInput,
  scenario,
} from "../../../scenarios/engine/scenario.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { oneOf } from "../../../sim/parts/text/nearest.ts";
import { UsageError } from "../../process/usage-error.ts";
import { importFile } from "./import-file.ts";
import { describeLoadError, describeUserCodeError } from "./user-code-error.ts";

/**
 * Loads a user's file. It may export a scenario, a protocol or a function that generates runs. The
 * last two become the scenario that `quorate fuzz` runs, which is generated anew for each seed. The
 * scenario is named after the given path, so that printed commands can find it again.
 *
 * @param isFuzzed also turns a scenario into a generated one, named `fuzz:PATH`
 * @throws UsageError that describes the problem in the file and gives its line
 */
export async function loadUserScenario(
  directory: string,
  path: string,
  isFuzzed = false,
): Promise<Scenario> {
  const module = await importUserModule(directory, path);
  const name = isFuzzed ? `${fuzzPrefix}${path}` : path;
  const known = loaded.get(module) ?? new Map<string, Scenario>();
  if (!known.has(name)) {
    const target = findTarget(directory, path, module);
    const isReady = !isFuzzed && !isGenerated(target);
    known.set(name, isReady ? target : await toGeneratedScenario(directory, path, name, target));
    loaded.set(module, known);
  }
  return known.get(name)!;
}

/** The runs of these targets are generated even without `fuzz`. */
const isGenerated = (target: CustomTarget): target is System | FuzzGenerator =>
  typeof target === "function" || isProtocol(target);

/** The scenarios of each module, by name. A sweep looks up its scenario for every run. */
const loaded = new WeakMap<object, Map<string, Scenario>>();

/** Returns the default export, or else the only protocol that the file exports by name. */
function findTarget(directory: string, path: string, module: UserModule): CustomTarget {
  const protocols = Object.values(module).filter(isProtocol);
  const exported = getDefaultExport(module) ?? (protocols.length === 1 ? protocols[0] : undefined);
  if (isObject(exported) && "handle" in exported) {
    throw new UsageError(
      `${path} exports a role: expected a protocol, as in \`export default protocol({ name, deploy })\``,
    );
  }
  if (typeof exported === "function") return validateGenerator(path, exported as FuzzGenerator);
  if (isProtocol(exported)) return exported;
  const input = exported as ScenarioInput;
  const reason = findScenarioShapeError({ faults: [], ...input }, module);
  if (reason !== undefined) throw new UsageError(`${path} ${reason}`);
  const build = () => acceptScenario(scenario(input));
  const named = { ...validateUserScenario(directory, path, build), name: path };
  // The result of `buildScenario` or `parseScenario` has a description that options can edit.
  const edit = fileEditors.get(input as Scenario);
  if (edit) fileEditors.set(named, async (...args) => ({ ...(await edit(...args)), name: path }));
  return named;
}

/** The file of a program also exports a function, and is easily given in place of its protocol. */
const validateGenerator =
  (path: string, generate: FuzzGenerator): FuzzGenerator =>
  (...args) => {
    const run = generate(...args);
    if (isProtocol(run?.system)) return run;
    Promise.resolve(run).catch(() => {});
    throw new RangeError(
      `its function must return a run with a \`system\`. If it starts a node, give the file that calls program("${path}") instead`,
    );
  };

const isProtocol = (value: unknown): value is System =>
  isObject(value) && "deploy" in value && !("handle" in value);

async function toGeneratedScenario(
  directory: string,
  path: string,
  name: string,
  target: CustomTarget,
): Promise<Scenario> {
  const { customGenerator } = await import("../../../scenarios/engine/fuzz/custom-target.ts");
  const { fuzzScenario } = await import("../../../scenarios/engine/fuzz/fuzz-scenario.ts");
  return validateUserScenario(directory, path, () =>
    mapScenario(fuzzScenario(path, customGenerator(target)), (each) => ({
      ...each,
      name,
    })),
  );
}

/** Builds and deploys a scenario, and reports any error as an error in the user's file. */
function validateUserScenario(directory: string, path: string, build: () => Scenario): Scenario {
  try {
    const built = build();
    validateLead(built);
    validateAnswer(built);
    prepare(built, { seed: built.seeds.first, changes: {}, roles: "initial" });
    return built;
  } catch (error) {
    throw new UsageError(
      describeUserCodeError(error, directory) ?? `${path}: ${(error as Error).message}`,
    );
  }
}

interface UserModule {
  readonly default?: unknown;
}

async function importUserModule(directory: string, path: string): Promise<UserModule> {
  const file = resolve(directory, path);
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) {
    throw new UsageError(`cannot read ${path}: no such file`);
  }
  try {
    return await importFile(file);
  } catch (error) {
    throw new UsageError(describeLoadError(file, directory, error) ?? `${path}: ${String(error)}`);
  }
}

/** TypeScript that was compiled to CommonJS nests the default export one level deeper. */
function getDefaultExport({ default: exported }: UserModule): unknown {
  const inner = exported as { readonly default?: unknown } | undefined;
  return inner?.default ?? exported;
}

/**
 * Returns the reason why a user's export is not a valid scenario, or undefined if it is valid. The
 * caller prefixes the file name.
 */
function findScenarioShapeError(
  value: Partial<Scenario>,
  { default: exported, ...named }: { readonly default?: unknown },
): string | undefined {
  if (exported === undefined) {
    const names = Object.keys(named);
    const namedExports = names.length === 0 ? "" : `, but found only ${oneOf(names)}`;
    return `has no default export: expected \`export default scenario({ … })\`, a protocol or a function that generates runs${namedExports}`;
  }
  const unmet = requirements.find(([, isMet]) => !isMet(value));
  return unmet && `is not a valid scenario: expected ${unmet[0]}`;
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
const isPositiveNumber = (value: unknown): boolean => typeof value === "number" && value > 0;

const requirements: readonly (readonly [string, (value: Partial<Scenario>) => boolean])[] = [
  [
    "`topology` with `zones`, `withinZone` and `acrossZones`",
    ({ topology }) =>
      isObject(topology) &&
      Array.isArray(topology.zones) &&
      topology.zones.length > 0 &&
      isObject(topology.withinZone) &&
      isObject(topology.acrossZones),
  ],
  ["`duration`, such as seconds(5)", ({ duration }) => isPositiveNumber(duration)],
  ["`workload` or `tenants`", ({ workload, tenants }) => isObject(workload ?? tenants)],
  ["`faults` to be an array", ({ faults }) => Array.isArray(faults)],
  ["`cases` with at least one case", ({ cases }) => Array.isArray(cases) && cases.length > 0],
  [
    "each of its `cases` to have a `system`, such as dynamodb(), and an `expect` array",
    ({ cases = [] }) =>
      cases.every(
        ({ system, expect }) => typeof system?.deploy === "function" && Array.isArray(expect),
      ),
  ],
];
