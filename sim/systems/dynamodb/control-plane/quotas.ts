/**
 * The quotas on provisioned capacity per table and per account (developer guide, service quotas:
 * LimitExceededException when a table is created or updated). For on-demand tables, the table quota
 * is enforced at request time (`admission/on-demand-growth.ts`).
 */

import type { Rates } from "../admission/demand.ts";
import type { Config } from "../config.ts";
import type { TableSpec } from "../tables.ts";

export type QuotaExceeded = "table-quota" | "account-quota";

type Quotas = Pick<Config, "tableQuota" | "accountQuota">;

/**
 * Returns the quota that is exceeded if this provisioned table has `rates`. `getRates` returns the
 * capacity of the other tables.
 */
export function findExceededQuota(
  table: TableSpec,
  rates: Rates,
  others: Iterable<TableSpec>,
  getRates: (table: TableSpec) => Rates | undefined,
  { tableQuota, accountQuota }: Quotas,
): QuotaExceeded | undefined {
  if (rates.read > tableQuota || rates.write > tableQuota) return "table-quota";
  let { read, write } = rates;
  for (const other of others) {
    if (other.name === table.name || getAccount(other) !== getAccount(table)) continue;
    const otherRates = getRates(other);
    read += otherRates?.read ?? 0;
    write += otherRates?.write ?? 0;
  }
  return read > accountQuota || write > accountQuota ? "account-quota" : undefined;
}

/** Throws a RangeError if the tables exceed a quota and so could not have been created. */
export function checkQuotas(tables: readonly TableSpec[], quotas: Quotas): void {
  for (const table of tables) {
    const rates = provisionedRates(table);
    if (rates === undefined) continue;
    const exceeded = findExceededQuota(table, rates, tables, provisionedRates, quotas);
    if (exceeded === undefined) continue;
    const setting = exceeded === "table-quota" ? "tableQuota" : "accountQuota";
    const scope =
      exceeded === "table-quota"
        ? `table ${table.name}`
        : `all tables of ${table.tenant === undefined ? "the account" : `account ${table.tenant}`}`;
    const requested = `${rates.read} RCU and ${rates.write} WCU for table ${table.name}`;
    throw new RangeError(
      `provisioned capacity exceeds the quota: expected at most ${quotas[setting]} RCU and ${quotas[setting]} WCU for ${scope}, got ${requested}. AWS can raise the quota on request (--set ${setting}=)`,
    );
  }
}

/** Returns a table's initial provisioned capacity, or undefined if it is on-demand. */
export const provisionedRates = ({ capacity }: TableSpec): Rates | undefined =>
  capacity.mode === "provisioned" ? { read: capacity.read, write: capacity.write } : undefined;

const getAccount = ({ name, tenant = name }: TableSpec): string => tenant;
