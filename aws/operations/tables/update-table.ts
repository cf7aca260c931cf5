import { saveTable } from "../account.ts";
import { invalid, invalidValue } from "../api-error.ts";
import type { Handler } from "../context.ts";
import { acceptsFor } from "../leniency.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { applyBillingUpdate } from "./change-billing.ts";
import { applyIndexUpdates } from "./change-indexes.ts";
import { checkIdle } from "./delete-table.ts";
import { describeTable } from "./describe.ts";
import { parseEncryption } from "./encryption.ts";
import { completeIfImmediate, refreshBackfillStatus } from "./progress.ts";
import { toTableSpec } from "./spec.ts";
import { requireTable } from "./status.ts";
import type { Table } from "./table.ts";
import { createTableStream, listTableStreams } from "./table-stream.ts";
import {
  checkOnDemandLimits,
  raiseWarmThroughput,
  retainWarmThroughput,
} from "./throughput-settings.ts";
import { rejectUnsupportedParameters } from "./unsupported-parameters.ts";

type Request = ApiRequest<"UpdateTable">;

export const updateTable: Handler<"UpdateTable"> = async (request, context) => {
  const { account, region } = context;
  rejectUnsupportedParameters(request);
  checkRequest(request);
  const now = region.now();
  const table = refreshBackfillStatus(context, requireTable(account, request.TableName, now));
  checkIdle(table);
  const { delays } = account;
  const pendingOperation = { status: "UPDATING", until: now + delays.update } as const;
  const accepts = acceptsFor(account.leniency, table.name);
  const withBilling = applyBillingUpdate(retainWarmThroughput(table), request, now, accepts);
  checkOnDemandLimits(withBilling.billing.mode, request.OnDemandThroughput);
  // A GSI has its own status, and can still be UPDATING when its table is ACTIVE again. The
  // assumption is that half of them are, for up to as long again.
  const drawIndexLag = () =>
    delays.update === 0 || updatesOnlyIndexes(request)
      ? 0
      : Math.max(0, region.pick(2 * delays.update) - delays.update);
  const withIndexes = applyIndexUpdates(withBilling, request, {
    now,
    delays,
    accepts,
    drawIndexLag,
  });
  const changed: Table = {
    ...withIndexes,
    ...applyStreamUpdate(table, request, now),
    isProtected: request.DeletionProtectionEnabled ?? table.isProtected,
    class: request.TableClass ?? table.class,
    ...(request.SSESpecification && parseEncryption(request.SSESpecification)),
    warm: raiseWarmThroughput(withBilling.warm, request.WarmThroughput),
    ...(request.OnDemandThroughput === undefined
      ? {}
      : { onDemand: { ...table.onDemand, ...request.OnDemandThroughput } }),
    ...(!updatesOnlyIndexes(request) && { pendingOperation }),
  };
  saveTable(account, changed);
  region.changeTable(toTableSpec(changed));
  const completed = await completeIfImmediate(context, changed);
  // The response shows a new GSI as CREATING, even if it is ready for the next request.
  const createsIndex = request.GlobalSecondaryIndexUpdates?.some(({ Create }) => Create);
  const shown = createsIndex ? { ...completed, globals: changed.globals } : completed;
  return { TableDescription: describeTable(shown, context) };
};

/** The table stays ACTIVE if only the throughput of its GSIs changes. */
function updatesOnlyIndexes({ TableName, AttributeDefinitions, ...changes }: Request): boolean {
  const { GlobalSecondaryIndexUpdates: updates = [], ...others } = changes;
  return Object.keys(others).length === 0 && updates.every(({ Update }) => Update !== undefined);
}

function checkRequest({ TableName, AttributeDefinitions, ...changes }: Request): void {
  const { GlobalSecondaryIndexUpdates: updates, ...others } = changes;
  if (Object.keys(others).length === 0 && (updates ?? []).length === 0) {
    throw invalid(
      "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates or SSESpecification or ReplicaUpdates is required",
    );
  }
}

/** Enables or disables the stream. Re-enabling it creates a new stream. */
function applyStreamUpdate(
  table: Table,
  { StreamSpecification: specification }: Request,
  now: number,
): Pick<Table, "stream" | "earlierStreams"> {
  if (specification === undefined) return {};
  const { stream } = table;
  if (specification.StreamEnabled) {
    if (stream?.isOn)
      throw invalid(`Table already has an enabled stream: TableName: ${table.name}`);
    const earlierStreams = listTableStreams(table, now);
    return { ...createTableStream(table.arn, specification, now), earlierStreams };
  }
  if (stream?.isOn === true) return { stream: { ...stream, isOn: false, disabledAt: now } };
  throw invalidValue("Table does not have a stream to disable");
}
