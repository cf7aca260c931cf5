/** An `UpdateTable` request, which can add a GSI, delete one or change its capacity. */

import type { ControlPlaneDelays } from "../account.ts";
import { invalid, invalidValue, notFound } from "../api-error.ts";
import type { Accepts } from "../leniency.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { checkIndexIdle } from "./delete-table.ts";
import {
  checkDistinctDefinitions,
  checkDistinctProjection,
  checkKeys,
  concurrentIndexChangeError,
  dropUnusedDefinitions,
} from "./key-schema.ts";
import type { GlobalIndex, Table } from "./table.ts";
import { checkOnDemandLimits, raiseWarmThroughput } from "./throughput-settings.ts";

type Request = ApiRequest<"UpdateTable">;
type Update = NonNullable<Request["GlobalSecondaryIndexUpdates"]>[number];

interface UpdateContext {
  readonly accepts: Accepts;
  readonly now: number;
  readonly delays: ControlPlaneDelays;
  /** Returns the time by which an update of a GSI outlasts that of its table. */
  readonly drawIndexLag: () => number;
}

export function applyIndexUpdates(table: Table, request: Request, context: UpdateContext): Table {
  const updates = request.GlobalSecondaryIndexUpdates ?? [];
  const names = updates.map(getIndexName);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) {
    throw invalidValue(
      `Only one global secondary index update per index is allowed simultaneously. Index: ${duplicate}`,
    );
  }
  const createsAndDeletes = updates.filter(({ Update: update }) => update === undefined).length;
  const isBuilding = table.globals.some(
    ({ pendingOperation }) =>
      pendingOperation !== undefined && pendingOperation.status !== "UPDATING",
  );
  if (createsAndDeletes > 1 || (createsAndDeletes === 1 && isBuilding))
    throw concurrentIndexChangeError();
  const withDefinitions: Table = {
    ...table,
    definitions: mergeDefinitions(table, request.AttributeDefinitions ?? []),
  };
  const changed = updates.reduce(
    (current, update) => applyIndexUpdate(current, update, context),
    withDefinitions,
  );
  checkKeysAreInRequest(request);
  return dropUnusedDefinitions(changed);
}

/** The request must define a new GSI's keys, even if the table does (API reference, UpdateTable). */
function checkKeysAreInRequest(request: Request): void {
  const defined = new Set(request.AttributeDefinitions?.map(({ AttributeName }) => AttributeName));
  const missing = (request.GlobalSecondaryIndexUpdates ?? [])
    .flatMap(({ Create }) => Create?.KeySchema ?? [])
    .find(({ AttributeName }) => !defined.has(AttributeName));
  if (missing === undefined) return;
  throw invalidValue(
    `AttributeDefinitions must include the key attributes of the new index, but ${missing.AttributeName} is missing`,
  );
}

function getIndexName({ Create, Update: update, Delete }: Update): string {
  if ([Create, update, Delete].filter((each) => each !== undefined).length > 1) {
    throw invalidValue(
      "Only one global secondary index action is allowed per GlobalSecondaryIndexUpdate object",
    );
  }
  const action = Create ?? update ?? Delete;
  if (action !== undefined) return action.IndexName;
  throw invalidValue(
    "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, GlobalSecondaryIndexUpdate.Delete must not be null",
  );
}

function applyIndexUpdate(table: Table, update: Update, context: UpdateContext): Table {
  const { now, delays, accepts } = context;
  const { Create: created, Delete: deleted, Update: updated } = update;
  const name = getIndexName(update);
  const existing = table.globals.find(({ IndexName }) => IndexName === name);
  const withIndex = (index: GlobalIndex): Table => ({
    ...table,
    globals: existing
      ? table.globals.map((one) => (one === existing ? index : one))
      : [...table.globals, index],
  });
  const { ProvisionedThroughput, OnDemandThroughput, WarmThroughput } = created ?? updated ?? {};
  checkOnDemandLimits(table.billing.mode, OnDemandThroughput);
  if (table.billing.mode !== "PROVISIONED" && ProvisionedThroughput !== undefined) {
    throw invalidValue(
      `ProvisionedThroughput should not be specified for index: ${name} when BillingMode is PAY_PER_REQUEST`,
    );
  }
  if (created !== undefined) {
    if (existing !== undefined || table.locals.some(({ IndexName }) => IndexName === name)) {
      throw invalid("Attempting to create an index which already exists");
    }
    if (table.billing.mode === "PROVISIONED" && created.ProvisionedThroughput === undefined) {
      throw invalidValue(`ProvisionedThroughput must be specified for index: ${name}`);
    }
    const globals = [...table.globals, created];
    const { locals: lsis, keys, definitions } = dropUnusedDefinitions({ ...table, globals });
    checkKeys(
      keys,
      definitions,
      { ...(lsis.length === 0 ? {} : { lsis }), gsis: globals },
      accepts,
    );
    checkDistinctProjection(created);
    const until = now + delays.createIndex;
    return withIndex({
      ...created,
      pendingOperation: { status: "CREATING", until, awaitsBackfill: true },
    });
  }
  if (existing === undefined) throw notFound("Requested resource not found");
  checkIndexIdle(table, existing);
  if (deleted !== undefined) {
    return withIndex({
      ...existing,
      pendingOperation: { status: "DELETING", until: now + delays.update },
    });
  }
  if ((ProvisionedThroughput ?? OnDemandThroughput ?? WarmThroughput) === undefined) {
    throw invalidValue(
      `One of ProvisionedThroughput, OnDemandThroughput or WarmThroughput must be specified for index: ${name}`,
    );
  }
  return withIndex({
    ...existing,
    ...(ProvisionedThroughput === undefined ? {} : { ProvisionedThroughput }),
    ...(OnDemandThroughput === undefined
      ? {}
      : { OnDemandThroughput: { ...existing.OnDemandThroughput, ...OnDemandThroughput } }),
    WarmThroughput: raiseWarmThroughput(existing.WarmThroughput, WarmThroughput),
    // An index that is being created or deleted keeps that status.
    pendingOperation: existing.pendingOperation ?? {
      status: "UPDATING",
      until: now + delays.update + context.drawIndexLag(),
    },
  });
}

/** Adds new attribute definitions. The type of a key attribute cannot change. */
function mergeDefinitions(table: Table, requested: Table["definitions"]): Table["definitions"] {
  checkDistinctDefinitions(requested);
  const added = requested.filter(({ AttributeName: name, AttributeType: type }) => {
    const existing = table.definitions.find(({ AttributeName }) => AttributeName === name);
    if (existing === undefined || existing.AttributeType === type) return existing === undefined;
    throw invalidValue(
      `Attributes cannot be redefined. Attribute: ${name}, existing type: ${existing.AttributeType}, new type: ${type}`,
    );
  });
  return [...table.definitions, ...added];
}
