/** Tables that are there when a Region opens, as `CreateTable` takes them. */

import type { Part } from "../../scenarios/inputs/parsing.ts";
import type { TableSpec } from "../../sim/systems/dynamodb/tables.ts";
import { type Account, atOnce, newAccount } from "../operations/account.ts";
import { call } from "../operations/call.ts";
import type { Region } from "../region.ts";

export interface LaidOut {
  readonly account: Account;
  readonly specs: readonly TableSpec[];
}

/** Throws a RangeError with AWS's words for a table that it would refuse. */
export async function layOut(tables: readonly object[], began: number): Promise<LaidOut> {
  const made = newAccount({ delays: atOnce });
  const specs = new Map<string, TableSpec>();
  const region: Region<never> = {
    now: () => began,
    ask: () => Promise.reject(new Error("there are no items yet")),
    readStream: async () => undefined,
    wait: async () => {},
    pick: () => 0,
    createTable: (spec) => void specs.set(spec.name, spec),
    changeTable: (spec) => void specs.set(spec.name, spec),
    deleteTable: (name) => void specs.delete(name),
    figures: () => ({ items: 0, bytes: 0 }),
    isFilled: () => true,
  };
  for (const table of tables.map(asRequest)) {
    const { status, body } = await call("CreateTable", table, region, made);
    if (status === 200) continue;
    const { TableName: name = "without a name" } = table as { readonly TableName?: string };
    const { message } = body as { readonly message?: string };
    throw new RangeError(`table ${name}: ${message}`);
  }
  return { account: { ...newAccount(), tables: made.tables }, specs: [...specs.values()] };
}

/** Also what `DescribeTable` answers, and what a template has, as a request. */
function asRequest(table: object): Part {
  const { BillingModeSummary, ...asked } = table as Part;
  const summary = BillingModeSummary as Part | undefined;
  const mode = asked.BillingMode ?? summary?.BillingMode;
  const isProvisioned =
    mode === "PROVISIONED" || (mode === undefined && asked.ProvisionedThroughput);
  const paid = (one: Part): Part => {
    const { ProvisionedThroughput, ...rest } = one;
    return isProvisioned && ProvisionedThroughput !== undefined
      ? { ...rest, ProvisionedThroughput: unitsOf(ProvisionedThroughput as Part) }
      : rest;
  };
  const stream = asked.StreamSpecification as Part | undefined;
  const indexes = asked.GlobalSecondaryIndexes as readonly Part[] | undefined;
  return {
    ...paid(asked),
    BillingMode: isProvisioned ? "PROVISIONED" : "PAY_PER_REQUEST",
    ...(stream && { StreamSpecification: { StreamEnabled: true, ...stream } }),
    ...(indexes && { GlobalSecondaryIndexes: indexes.map(paid) }),
  };
}

/** Templates write numbers as texts, too. */
const unitsOf = ({ ReadCapacityUnits, WriteCapacityUnits }: Part): Part => ({
  ReadCapacityUnits: Number(ReadCapacityUnits),
  WriteCapacityUnits: Number(WriteCapacityUnits),
});
