/** The errors that faults inject into transactions, statements and table operations. */

import { asObject } from "../../scenarios/inputs/parsing.ts";
import type { Rejected } from "../../sim/parts/requests/operation.ts";
import type { Account } from "../operations/account.ts";
import { type ApiError, inUse, limitExceeded, notFound } from "../operations/api-error.ts";
import type { RegionWrapper } from "../operations/context.ts";
import { toApiError } from "../operations/response-errors.ts";
import type { CallFaultEffect, RejectionError } from "./call-fault.ts";
import type { CallRecord } from "./call-record.ts";
import { changesTable, getTableName, writesOneItem } from "./call-traits.ts";

type Effect<Kind> = Extract<CallFaultEffect, { readonly kind: Kind }>;

const reject = (reason: Rejected["reason"], details: Partial<Rejected> = {}): Rejected => ({
  kind: "rejected",
  request: 0 as Rejected["request"],
  reason,
  ...details,
});

/** The code of a throttled request depends on the capacity mode of its table. */
const isProvisioned = ({ tables }: Account, name = ""): boolean =>
  tables.get(name)?.billing.mode === "PROVISIONED";

/** The operation still validates its request, so an invalid transaction keeps its own error. */
export const cancelTransaction =
  ({ reason, item }: Effect<"cancel-transaction">): RegionWrapper =>
  (region, account) => ({
    ...region,
    async send(request) {
      if (request.kind !== "transact-write" && request.kind !== "transact-get")
        return region.send(request);
      const items = request.kind === "transact-write" ? request.actions : request.items;
      const throttlingCode = isProvisioned(account, items[item]?.table)
        ? "ProvisionedThroughputExceeded"
        : "ThrottlingError";
      const code = reason === "conflict" ? "TransactionConflict" : throttlingCode;
      await region.wait(1);
      const reasons = items.map((_, index) => (index === item ? code : "None"));
      return reject("transaction-canceled", { reasons });
    },
  });

/** Each valid statement of a batch sends one request, in the order of the batch. */
export const failStatements =
  ({ reason, items }: Effect<"fail-statements">): RegionWrapper =>
  (region, account) => {
    let count = 0;
    return {
      ...region,
      async send(request) {
        count += 1;
        if (!items.includes(count - 1)) return region.send(request);
        await region.wait(1);
        if (reason === "conflict") return reject("transaction-conflict");
        if (reason === "server-error") return reject("unavailable");
        const resource = ("table" in request && request.table) || "";
        const exception = isProvisioned(account, resource)
          ? "ProvisionedThroughputExceededException"
          : "ThrottlingException";
        const access = request.kind === "change-document" ? "Write" : "Read";
        const cause = `Table${access}KeyRangeThroughputExceeded` as const;
        return reject("throttled", { throttle: { exception, reason: cause, resource } });
      },
    };
  };

export interface CallHistory {
  /** The last call of the same process that succeeded. */
  readonly previous: CallRecord | undefined;
  /** Whether an earlier attempt had the same `ClientRequestToken`. */
  readonly repeatsToken: boolean;
}

/** The API reference says that a table's metadata is current after "a few seconds". */
const metadataLagMs = 3_000;

/** Whether the previous call was one of these operations, on the same table, and recent. */
export const follows = (call: CallRecord, { previous }: CallHistory, operations: RegExp): boolean =>
  previous !== undefined &&
  operations.test(previous.operation) &&
  call.sentAt - (previous.completedAt ?? 0) < metadataLagMs &&
  getTableName(previous) === getTableName(call);

export const changesTags = /^(Tag|Untag)Resource$/;

interface Rejection {
  isPossible(call: CallRecord, history: CallHistory): boolean;
  create(call: CallRecord): ApiError;
}

export const rejections: Readonly<Record<RejectionError, Rejection>> = {
  TransactionConflictException: {
    isPossible: writesOneItem,
    create: () => toApiError(reject("transaction-conflict")) as ApiError,
  },
  TransactionInProgressException: {
    isPossible: (_, { repeatsToken }) => repeatsToken,
    create: () => toApiError(reject("in-progress")) as ApiError,
  },
  LimitExceededException: {
    isPossible: changesTable,
    create: () => limitExceeded("Too many operations for a given subscriber"),
  },
  ResourceInUseException: {
    isPossible: (call, history) =>
      changesTable(call) && follows(call, history, /^(Create|Update)Table$/),
    create: (call) =>
      inUse(`Attempt to change a resource which is still in use: Table: ${getTableName(call)}`),
  },
  ResourceNotFoundException: {
    isPossible: (call, history) =>
      call.operation === "DescribeTable" && follows(call, history, /^CreateTable$/),
    create: ({ input }) =>
      notFound(`Requested resource not found: Table: ${asObject(input).TableName} not found`),
  },
};
