/** Reads the keys and values of `workload` that no flag has. */

import { workers } from "../../sim/client/workload/arrivals.ts";
import type { AttributeChoice } from "../../sim/client/workload/attributes.ts";
import { type KeyChoice, prefixed } from "../../sim/client/workload/keys.ts";
import { createMix } from "../../sim/client/workload/mix.ts";
import type { ReadBack } from "../../sim/client/workload/read-back.ts";
import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import { constant, exponential } from "../../sim/kernel/random/distribution.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { isObject } from "../inputs/parsing.ts";
import { toNamedParts } from "../inputs/workload/option-record.ts";
import { readKeys } from "../inputs/workload/option-values.ts";
import { fileOnlyKinds, readRequests } from "../inputs/workload/request-kinds.ts";
import type { Entry } from "./entry.ts";
import { readOptionValue } from "./options.ts";
import {
  attributeSchema,
  fileOnlySchemas,
  readBackSchema,
  type workloadSchema,
} from "./schema/workload-schema.ts";
import { readTransactions } from "./transactions.ts";

export type WorkloadFields = Partial<Record<keyof typeof workloadSchema.properties, Entry>>;

/**
 * Applies the forms of `requests` and `attributes` that their flags lack, and returns the fields
 * that remain for the flags' parsers.
 */
export function applyFileOnlyForms(base: DrawnWorkload, given: WorkloadFields) {
  const fields = { ...given };
  let workload = base;
  const weights = given.requests ? toNamedParts(readOptionValue(given.requests, "requests")!) : [];
  const kinds = weights.map(([kind]) => kind);
  if (kinds.some((kind) => Object.hasOwn(fileOnlyKinds, kind))) {
    const { mix, transactions } =
      readRequests(weights, fileOnlyKinds) ??
      given.requests!.expected("each kind of write only once, and a weight above 0");
    const locking = kinds.some((kind) => /^(put|add-one)-if-unchanged$/.test(kind));
    workload = { ...workload, mix: createMix(mix), ...(transactions && { transactions }) };
    if (locking) workload = { ...workload, optimisticLocking: true };
    delete fields.requests;
  }
  const entries = isObject(given.attributes?.value) ? given.attributes.entries("") : [];
  const described = entries.filter(({ value }) => isObject(value)).map(readAttribute);
  if (described.length > 0) {
    const others = base.attributes?.filter(({ name }) => !described.some((it) => it.name === name));
    workload = { ...workload, attributes: [...(others ?? []), ...described] };
    fields.attributes = given.attributes!.without(({ value }) => isObject(value));
    if (described.length === entries.length) delete fields.attributes;
  }
  if (given.newestFirst?.boolean()) {
    if (given.limit === undefined) given.newestFirst.fail("newestFirst needs a limit", "key");
    workload = { ...workload, queries: { wants: { kind: "newest", count: 1 } } };
  }
  if (given.readBack) workload = { ...workload, readBack: readReadBack(given.readBack) };
  const hasFileOnlyKeys =
    workload !== base || Object.keys(given).some((key) => key in fileOnlySchemas);
  return { workload, fields, hasFileOnlyKeys };
}

function readReadBack(entry: Entry): ReadBack {
  const { after, remote } = entry.fields(readBackSchema);
  return {
    after: (
      after ?? entry.fail('readBack has no "after": expected a delay such as 10ms')
    ).duration(),
    ...(remote?.boolean() && { remote: true }),
  };
}

function readAttribute(entry: Entry): AttributeChoice {
  const { values, hotValue, missing, constant } = entry.fields(attributeSchema);
  return {
    name: entry.key,
    values: readValues(values ?? entry.fail(`${entry.key} has no "values"`), entry.key, hotValue),
    ...(missing && { absent: missing.share() }),
    ...(constant?.boolean() && { stays: true }),
  };
}

function readValues(entry: Entry, name: string, hotValue?: Entry): AttributeChoice["values"] {
  const what = "a count, a distribution, integers such as 0..99, or whole seconds such as 1s..5s";
  const keys = readKeys(entry.scalar(what));
  const prefix = `${name}-`;
  if (keys !== undefined && hotValue === undefined) return prefixed({ prefix, keys });
  if (hotValue !== undefined) {
    const hot = nameHotKey(keys, hotValue);
    return { ...hot, others: prefixed({ prefix, keys: hot.others }) };
  }
  const text = entry.string(what);
  const [, max] = /^0\.\.(\d{1,9})$/.exec(text) ?? [];
  if (max !== undefined) return { kind: "numbers", below: Number(max) + 1 };
  const [, from, last] = /^(\d{1,9})s\.\.(\d{1,9})s$/.exec(text)?.map(Number) ?? [];
  return from! <= last!
    ? { kind: "instants", from: from!, below: last! + 1 }
    : entry.expected(what);
}

const nameHotKey = (keys: KeyChoice | undefined, name: Entry) =>
  keys?.kind === "hot-spot"
    ? { ...keys, of: [name.line()] }
    : name.fail(`${name.key} needs a distribution such as hot:0.9:1000`, "key");

/** Applies the keys that have no flag, after those that have one. */
export function applyFileOnlyKeys(workload: DrawnWorkload, fields: WorkloadFields): DrawnWorkload {
  const { retries, strongReads, valueBytes, hotKey, writeLevel } = fields;
  const alternatives = [
    [fields.workers, fields.rate],
    [strongReads, fields.reads],
    [valueBytes, fields.itemBytes],
  ];
  for (const [one, other] of alternatives)
    if (other) one?.fail(`${one.key} replaces ${other.key}: expected only one of them`, "key");
  if (fields.workers === undefined) fields.thinkTime?.fail("thinkTime needs workers", "key");
  const transactions = readTransactions(fields, workload.mix, workload.transactions);
  if (workload.mix.move && transactions === undefined)
    fields.requests!.fail("a transfer needs accounts: add transactions: {accounts: 10}");
  if (workload.mix.transaction && (transactions?.writes ?? "put") === "put")
    (fields.transactions ?? fields.requests)!.fail(
      "an interactive transaction changes the values that it reads: set transactions to {writes: add-one} or {accounts: 10}",
    );
  const { keyBytes: _, ...withNamedKeys } = workload;
  const { keys } = workload;
  return {
    ...(valueBytes
      ? { ...withNamedKeys, valueBytes: valueBytes.number(fileOnlySchemas.valueBytes) }
      : workload),
    ...(fields.workers && { arrivals: readWorkers(fields.workers, fields.thinkTime) }),
    ...(retries && { retries: retries.boolean() }),
    ...(strongReads && { reads: { strong: strongReads.share() } }),
    ...(writeLevel && { writeConsistency: writeLevel.string("a level such as w:1") }),
    ...(hotKey && {
      hotKey: hotKey.line(),
      keys:
        keys.kind === "sharded"
          ? { ...keys, keys: nameHotKey(keys.keys, hotKey) }
          : nameHotKey(keys, hotKey),
    }),
    ...(transactions && { transactions }),
  };
}

function readWorkers(count: Entry, thinkTime: Entry | undefined) {
  const perClient = count.number(fileOnlySchemas.workers);
  if (thinkTime === undefined) return workers({ perClient });
  const what = "a time such as 5ms, or a mean such as exponential:50ms";
  const [, isRandom, time] = /^(exponential:)?(.*)$/s.exec(thinkTime.string(what))!;
  const mean = parseDuration(time!) ?? thinkTime.expected(what);
  return workers({ perClient, think: isRandom && mean ? exponential({ mean }) : constant(mean) });
}
