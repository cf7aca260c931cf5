/** An `UpdateTable` request, which can add a GSI, delete one or change its capacity. */

import type { ControlPlaneDelays } from "../account.ts";
import { invalid, invalidValue, notFound } from "../api-error.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import { checkKeys, concurrentIndexChangeError } from "./key-schema.ts";
import type { GlobalIndex, Table } from "./table.ts";

type Request = ApiRequest<"UpdateTable">;
type Update = NonNullable<Request["GlobalSecondaryIndexUpdates"]>[number];

interface UpdateTiming {
  readonly now: number;
  readonly delays: ControlPlaneDelays;
}

/**
 * Applies the request's GSI updates. `table.globals` and `table.locals` are the GSIs and LSIs. An
 * index's `work` is its control plane operation in progress, and `fills` means that the operation
 * also waits for a backfill.
 */
export function applyIndexUpdates(table: Table, request: Request, timing: UpdateTiming): Table {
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
    ({ work }) => work !== undefined && work.status !== "UPDATING",
  );
  if (createsAndDeletes > 1 || (createsAndDeletes === 1 && isBuilding))
    throw concurrentIndexChangeError();
  const withDefinitions: Table = {
    ...table,
    definitions: mergeDefinitions(table, request.AttributeDefinitions ?? []),
  };
  const changed = updates.reduce(
    (current, update) => applyIndexUpdate(current, update, timing),
    withDefinitions,
  );
  return { ...changed, definitions: listUsedDefinitions(changed) };
}

function getIndexName({ Create, Update: update, Delete }: Update): string {
  const action = Create ?? update ?? Delete;
  if (action !== undefined) return action.IndexName;
  throw invalidValue(
    "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, GlobalSecondaryIndexUpdate.Delete must not be null",
  );
}

function applyIndexUpdate(table: Table, update: Update, { now, delays }: UpdateTiming): Table {
  const { Create: created, Delete: deleted, Update: updated } = update;
  const name = getIndexName(update);
  const existing = table.globals.find(({ IndexName }) => IndexName === name);
  const withIndex = (index: GlobalIndex): Table => ({
    ...table,
    globals: existing
      ? table.globals.map((one) => (one === existing ? index : one))
      : [...table.globals, index],
  });
  if (created !== undefined) {
    if (existing !== undefined || table.locals.some(({ IndexName }) => IndexName === name)) {
      throw invalid("Attempting to create an index which already exists");
    }
    if (table.billing.mode === "PROVISIONED" && created.ProvisionedThroughput === undefined) {
      throw invalidValue(`ProvisionedThroughput must be specified for index: ${name}`);
    }
    const { locals, keys, definitions } = table;
    const globals = [...table.globals, created];
    checkKeys(keys, definitions, { ...(locals.length === 0 ? {} : { locals }), globals });
    const until = now + delays.createIndex;
    return withIndex({ ...created, work: { status: "CREATING", until, fills: true } });
  }
  if (existing === undefined) throw notFound("Requested resource not found");
  if (deleted !== undefined) {
    return withIndex({ ...existing, work: { status: "DELETING", until: now + delays.update } });
  }
  const { ProvisionedThroughput, OnDemandThroughput } = updated!;
  return withIndex({
    ...existing,
    ...(ProvisionedThroughput === undefined ? {} : { ProvisionedThroughput }),
    ...(OnDemandThroughput === undefined ? {} : { OnDemandThroughput }),
    work: { status: "UPDATING", until: now + delays.update },
  });
}

/** Merges attribute definitions. New ones replace existing ones with the same name. */
function mergeDefinitions(table: Table, added: Table["definitions"]): Table["definitions"] {
  const addedNames = new Set(added.map(({ AttributeName }) => AttributeName));
  return [
    ...table.definitions.filter(({ AttributeName }) => !addedNames.has(AttributeName)),
    ...added,
  ];
}

/** Drops the definitions of attributes that no key uses any longer. */
function listUsedDefinitions({ definitions, keys, locals, globals }: Table): Table["definitions"] {
  const schemas = [keys, ...[...locals, ...globals].map(({ KeySchema }) => KeySchema)];
  const used = new Set(schemas.flat().map(({ AttributeName }) => AttributeName));
  return definitions.filter(({ AttributeName }) => used.has(AttributeName));
}
