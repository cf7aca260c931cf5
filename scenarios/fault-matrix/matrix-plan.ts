/** Writes the scenario file of each cell of a fault matrix. Its times are in whole seconds. */

import { stringify } from "yaml";
import { recoversBeforeRepair } from "../../properties/checks/histories/recovers-before-repair.ts";
import { getSystemTiming } from "../../properties/contracts/system-checks.ts";
import { survivalCheck } from "../../properties/facts/losses.ts";
import { healthyRow } from "../../properties/fault-matrix/matrix.ts";
import type { MatrixPlan, PlannedCell } from "../../properties/fault-matrix/matrix-types.ts";
import { formatSetupLine } from "../../properties/outcome/setup-line.ts";
import { toDisplayName } from "../../properties/results/display-names.ts";
import type { Variant, Variation } from "../../properties/results/study-result.ts";
import type { UncheckedExpectation } from "../../properties/results/verdict.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { listOmitted } from "../engine/overrides/own-expectations.ts";
import { type DescriptionFlags, formatValues, listVariants } from "../engine/overrides/variants.ts";
import { describeSimulatedCase } from "../engine/runner/evaluate/simulated-case.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";
import { InputError, type JsonObject } from "../inputs/parsing.ts";
import { EntryError } from "../scenario-file/entry.ts";
import {
  type FileContent,
  listColumns,
  type MatrixColumn,
  mergeIdenticalColumns,
  omitIfEmpty,
  parseContent,
  selectSystem,
} from "./columns.ts";
import { listDeployedMachines } from "./deployed-machines.ts";
import {
  combineFaults,
  type FaultCombination,
  type GeneratedFault,
  listFaults,
} from "./fault-list.ts";

const maxCells = 1_000;

/** Without a rate, each zone's clients send this many requests during a fault. */
const requestsPerZone = 200;

interface MatrixRequest extends Pick<MatrixPlan, "faults"> {
  readonly changes: Variant["values"];
  /** Each combination of values adds columns. */
  readonly vary: Variation;
  readonly system?: string | undefined;
  /** The content is that of a built-in scenario. */
  readonly isBuiltIn?: boolean;
  readonly flags?: DescriptionFlags;
}

/** @throws RangeError or InputError with a user-facing message */
export async function planMatrix(
  content: FileContent,
  { faults, changes, vary, system, ...options }: MatrixRequest,
): Promise<MatrixPlan> {
  const planned: DeployedColumn[] = [];
  let failureRates: MatrixPlan["failureRates"];
  const unchecked: UncheckedExpectation[] = [];
  let count = 0;
  for (const { values } of listVariants(vary)) {
    const file = await listColumns(content, { ...changes, ...values }, options);
    failureRates = file.failureRates;
    const columns = system ? selectSystem(file.columns, system) : file.columns;
    const sources = columns.map(({ source }) => source);
    unchecked.push(
      ...columns.flatMap((each) => each.unchecked),
      ...listOmitted(file.cases, sources),
    );
    for (const each of mergeIdenticalColumns(columns)) {
      const name = [each.name, formatValues(values)].filter(Boolean).join(", ");
      const column = await deployColumn(content, { ...each, name }, faults === "pairs");
      planned.push(column);
      // Deploying a column takes time, so the rest are not counted.
      for (const combination of column.combinations)
        count += Math.max(1, combination.faults.length);
      if (count > maxCells)
        throw new RangeError(
          `the fault matrix has at least ${countText(count)} cells, and the limit is ${countText(maxCells)}: expected fewer systems, values or machines${faults === "pairs" ? ", or only single faults" : ""}`,
        );
    }
  }
  const combinations = planned.flatMap((each) => each.combinations);
  const kinds = [
    ...new Set<string>(planned.flatMap((each) => each.faults.map(({ kind }) => kind))),
  ];
  const absent = [
    ...planned.flatMap((each) => each.survives),
    ...Object.keys(failureRates ?? {}),
  ].find((kind) => !kinds.includes(`${kind}`));
  if (absent)
    throw new RangeError(
      `this deployment has no fault of the kind ${absent}: expected ${kinds.join(", ")}`,
    );
  const skipped = combinations.reduce((sum, each) => sum + each.count - 1, 0);
  const unrated = failureRates ? kinds.filter((kind) => !(kind in failureRates!)) : [];
  const unused = [...new Set(planned.flatMap((each) => each.unused))];
  const cells = planned.flatMap((column) =>
    column.combinations.flatMap((each) => planCells(column, each)),
  );
  const omissions = [
    `Not tried: ${skipped > 0 ? `${countOf(skipped, "fault")} on machines with the same roles as a tested one, ` : ""}${faults === "each" ? "pairs of faults" : "other pairs, three faults"}, packet loss, clock faults, lost disks and overload.`,
    ...(unused.length > 0 ? [`Not used from the file: ${unused.join(", ")}.`] : []),
  ];
  const holds = [...new Set(planned.map(({ hold }) => `${hold} s`))].join(" or ");
  const setup = formatSetupLine(
    planned.map(({ simulated, name, assumedRate }) => ({
      ...simulated,
      label: name,
      ...(assumedRate && { load: `an assumed ${assumedRate} requests/s` }),
      // The length of a cell follows from its faults.
      duration: undefined,
      faults: { text: `each fault lasted ${holds}.` },
    })),
  )!;
  return {
    faults,
    cells: cells.map((each, index) => ({
      file: `cells/${index + 1}-${each.row.replaceAll(/\W+/g, "-").slice(0, 100)}.yaml`,
      ...each,
    })),
    failureRates,
    ...(unchecked.length > 0 && { unchecked }),
    brief: { setup, notes: omissions },
    notes: [
      ...(unrated.length > 0
        ? [
            `The downtime leaves out what was not tried, and these kinds without a rate: ${unrated.join(", ")}.`,
          ]
        : []),
      ...omissions,
    ],
  };
}

type DeployedColumn = Awaited<ReturnType<typeof deployColumn>>;

async function deployColumn(content: FileContent, column: MatrixColumn, hasPairs: boolean) {
  const given = Object(column.description.workload);
  // With few keys, later writes would hide a loss.
  const workload = { ...(!given.transactions?.accounts && { keys: 1_000 }), ...given };
  const description = structuredClone({ ...column.description, workload });
  const rejected: string[] = [];
  // The position of an error is in a generated text, which the user cannot open.
  const toError = ({ reason }: { readonly reason: string }) =>
    new InputError(`${content.name}, for ${column.name}: ${reason}`);
  const scenario = await parseAlone(content, description, rejected).catch((error) => {
    throw error instanceof EntryError ? toError(error) : error;
  });
  if (scenario.file?.sizeError) throw toError(scenario.file.sizeError);
  const prepared = prepare(scenario, { seed: 1, changes: {} })[0]!;
  const { assembled, chosen } = prepared;
  const { system, deployment, clientGroups, regions = {} } = assembled;
  const { failover, recovery } = getSystemTiming(system);
  // Failovers, replacements and health checks must have finished after two thirds of a fault.
  const hold = 3 * Math.ceil(Math.max(seconds(7), failover, recovery / 3) / seconds(1));
  // Caches and adaptive timeouts need some requests before the first fault.
  const start = Math.ceil(hold / 7);
  const clientZones = new Set(
    clientGroups.flatMap(({ clients }) => clients.map(({ zone }) => zone)),
  );
  const hasRate = given.rate ?? given.workers ?? column.description.tenants;
  const assumedRate = hasRate ? undefined : Math.ceil((requestsPerZone * clientZones.size) / hold);
  if (!hasRate) description.workload.rate = `${assumedRate}/s`;
  const rename = (zones: readonly string[]) =>
    [...new Set(zones)].map((zone) => toDisplayName(zone, regions));
  const faults = listFaults(
    listDeployedMachines(assembled, seconds(start)),
    rename(deployment.machines.map(({ zone }) => zone)),
    Object.entries(regions).map(([name, zones]) => [name, rename(zones)]),
  );
  // The matrix has its own default rate.
  const { rate: _, ...assumedWorkload } = chosen.table?.assumedWorkload ?? {};
  const table = chosen.table && { table: { ...chosen.table, assumedWorkload } };
  return {
    ...column,
    simulated: describeSimulatedCase({ ...prepared, chosen: { ...chosen, ...table } }, false, true),
    description,
    start,
    hold,
    assumedRate,
    unused: [...column.unused, ...rejected.map((path) => `${path} for "${column.name}"`)],
    faults,
    combinations: combineFaults(faults, hasPairs, (fault) => mustSurvive(column, fault)),
  };
}

const mustSurvive = ({ survives }: MatrixColumn, fault: GeneratedFault): boolean =>
  survives.some((kind) => fault.kind.endsWith(`${kind}`));

/** The whole file is valid, so a key that this system rejects is meant for another, and is deleted. */
async function parseAlone(
  content: FileContent,
  description: JsonObject,
  rejected: string[],
): Promise<Scenario> {
  try {
    return await parseContent({ ...content, text: toYaml(description) });
  } catch (error) {
    const path = error instanceof EntryError ? error.path : [];
    const parent = path.slice(0, -1).reduce((node, key) => Object(node[key]), Object(description));
    const isShared =
      error instanceof EntryError &&
      (error.isUnused ||
        (path.length > 1 && ["table", "topology", "client"].includes(`${path[0]}`)));
    if (!isShared || Array.isArray(parent) || !(path.at(-1)! in parent)) throw error;
    delete parent[path.at(-1)!];
    rejected.push(path.join("."));
    return parseAlone(content, description, rejected);
  }
}

/** A pair has one cell for each order of the repairs. */
function planCells(
  column: DeployedColumn,
  { faults, isSimultaneous, count }: FaultCombination,
): Omit<PlannedCell, "file">[] {
  const { description, expect, survives, start, hold } = column;
  const single = faults.length === 1 ? faults[0] : undefined;
  const row =
    faults.map(({ label }) => label).join(isSimultaneous ? " and " : ", then ") || healthyRow;
  const from = start + (faults.length > 1 && !isSimultaneous ? (2 * hold) / 3 : 0);
  const [until, pause] = [from + hold, hold / 3];
  const isRequired = single !== undefined && mustSurvive(column, single);
  const holds = [...new Set([expect.holds ?? [], survivalCheck, recoversBeforeRepair.name].flat())];
  const limits = isRequired ? { ...expect, holds } : single && survives.length === 0 ? expect : {};
  const toPart = (fault: GeneratedFault) => ({
    kind: fault.kind,
    row: (mustSurvive(column, fault)
      ? fault
      : column.faults.find((each) => each.type === fault.type)!
    ).label,
  });
  return (faults.length > 1 ? [0, 1] : [0]).map((firstRepair) => ({
    text: toYaml({
      question: `What happens with ${faults.length > 0 ? "the " : ""}${row}?`,
      ...description,
      faults: faults.map(({ entry }, index) => ({
        at: `${index === 0 ? start : from}s`,
        ...entry,
        until: `${until + (index === firstRepair ? 0 : pause)}s`,
      })),
      duration: `${until + Math.max(1, faults.length) * pause}s`,
      expect: omitIfEmpty(limits),
      // A deployment survives the loss of a link that it does not use.
      requireFaultEffects: omitIfEmpty(limits) && false,
    }),
    column: column.name,
    row,
    role: single?.role,
    machine: single?.machines.length === 1 ? single.machines[0]!.name : undefined,
    parts: faults.map(toPart),
    isSimultaneous,
    count,
    from: seconds(from),
    until: seconds(until),
    minority: single?.minority ?? [],
    isRequired,
  }));
}

/** The path of a table file has a fixed form, so that it can be adjusted to the folder of the cell. */
const toYaml = (description: JsonObject): string =>
  Object.entries(description)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) =>
      key === "table" && Object(value).file
        ? `table: ${JSON.stringify({ file: undefined, ...Object(value) })}\n`
        : `${key}: ${stringify(value, { collectionStyle: "flow", lineWidth: 0, aliasDuplicateObjects: false })}`,
    )
    .join("");
