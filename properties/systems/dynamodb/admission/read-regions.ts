/** Each Region of a strongly consistent table has its own read capacity (developer guide, global tables). */

import type { GlobalAdmissionSetup } from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";

const oneCapacity = [""];

/** Returns one unnamed Region if the table or GSI has a single read capacity. */
export const listReadRegions = (
  { regions, tables }: GlobalAdmissionSetup,
  table: string,
): readonly string[] =>
  regions && tables.get(table.split("/")[0]!)?.strong ? regions : oneCapacity;

/** Returns the Region that pays for a router's reads. */
export const findReadRegion = (setup: GlobalAdmissionSetup, table: string, router = ""): string =>
  (setup.regions &&
    listReadRegions(setup, table).find((region) => router.startsWith(`router-${region}-`))) ??
  "";
