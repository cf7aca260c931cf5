/** Builds the case that runs one system of a scenario file. */

import type { SystemUnderTest } from "../../properties/contracts/system-checks.ts";
import { getSystemDriver } from "../../properties/contracts/system-checks.ts";
import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { listNativeNames } from "../../sim/parts/settings/setting.ts";
import { parseNonNegative } from "../../sim/parts/text/number-syntax.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import type { Case } from "../engine/scenario.ts";
import { assignClients } from "../engine/table-topology.ts";
import type { TableDeployment } from "../systems/dynamodb/table-deployment.ts";
import { adaptWorkload, findIgnoringCase } from "../systems/registry/consistency-level.ts";
import type { ConfiguredSystem } from "./deployment/configure-system.ts";
import { bindExpectations } from "./expect/case-expectations.ts";
import type { FileExpectation } from "./expect/metric-bounds.ts";
import type { FileSetup } from "./file-setup.ts";
import type { FileNote } from "./notes.ts";
import { readEnding } from "./run-options.ts";
import { toTenant, withoutClients } from "./tenants.ts";

export function createCase(
  { file, system, client, level, assignments }: ConfiguredSystem,
  { tenants, fields, lateHeals }: FileSetup,
  expectations: readonly FileExpectation[],
  forOthers: FileColumn["forOthers"],
): Case {
  const { settings: presets = {} } = file.listed;
  const userSettings = [
    ...assignments.flatMap(({ setting, isImplied }) => (isImplied ? [] : setting)),
    ...Object.keys(presets[findIgnoringCase(presets, file.level?.text ?? "") ?? ""] ?? {}),
  ];
  const column: FileColumn = {
    name: file.heading,
    userSettings,
    ...(level && { level }),
    forOthers,
  };
  const { deployment, lacks = [] } = file;
  const adapt = (workload: DrawnWorkload) =>
    adaptWorkload(workload, level ?? {}, getSystemDriver(system)) as DrawnWorkload;
  const workload = adapt(file.workload);
  const clients =
    tenants.length > 0
      ? {
          ...(deployment && { topology: withoutClients(deployment.topology) }),
          tenants: tenants.map((tenant, index) =>
            toTenant(tenant, adapt(file.tenantWorkloads[index]!), deployment?.table),
          ),
        }
      : deployment
        ? assignClients(deployment.table, deployment.topology, workload)
        : { workload };
  return {
    ...(file.caseName !== undefined && { name: file.caseName }),
    column,
    ...deployment,
    ...readEnding(fields.ending),
    ...clients,
    system,
    ...(client && { client }),
    ...(lacks.length > 0 && { lacks }),
    ...(lateHeals.length > 0 && { lateHeals }),
    expect: bindExpectations(expectations, { ...deployment, system }, file.heading, true),
  };
}

export function describeFittedDefault({ file, fitted }: ConfiguredSystem): readonly FileNote[] {
  if (fitted === undefined) return [];
  const describe = (names: readonly string[]) =>
    `${joinWithAnd(names)} ${names.length > 1 ? "use" : "uses"} ${fitted.name}=${fitted.value}, because the default does not fit the file's nodes and settings`;
  return [{ position: file.entry.describe(""), isAtSystem: true, system: file.heading, describe }];
}

/** A name needs a unit on a real server if an older one, such as NAME_in_ms, has the unit in it. */
export const describeMissingUnits = ({ system, assignments }: ConfiguredSystem): FileNote[] =>
  assignments.flatMap(({ entry, name, value }) => {
    const setting = system.settings.find((each) =>
      listNativeNames(each).some((native) => native.startsWith(`${name}_in_`)),
    );
    if (setting === undefined || !parseNonNegative(value)) return [];
    const describe = () => `${name}: ${value} has no unit, and is read as ${setting.value}`;
    return { position: entry.describe(""), describe };
  });

/** A scenario file's column. `forOthers` configures the databases that the file does not list. */
export type FileColumn = NonNullable<Case["column"]> & {
  readonly forOthers: {
    /** The settings that the file's topology implies, each with the systems that it applies to. */
    readonly layout: readonly {
      readonly systems: readonly string[];
      readonly name: string;
      readonly value: string;
    }[];
    /** The file has shared settings, which apply only to the systems that it lists. */
    readonly hasSettings: boolean;
    /** The table that the file defines or, if it defines none, one sized for the workload. */
    readonly table: DeployedTable;
    readClient(system: SystemUnderTest): Readonly<Record<string, string>>;
    /** Deploys that table on DynamoDB. It requires three zones, or Regions. */
    deployTable(): Promise<TableDeployment>;
    /** Returns the file's shared expectations. One that the system lacks is always unknown. */
    bindExpectations(deployed: Pick<Case, "system" | "table">, heading: string): Case["expect"];
  };
};
