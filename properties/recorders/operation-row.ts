/**
 * Encodes a finished operation as a fixed-width row of numbers, with its strings interned.
 * Operations that do not fit a row, or that may still change, stay in memory.
 */

import type { Operation } from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Condition } from "../../sim/parts/requests/condition.ts";

/** The column indexes of a row. NaN encodes undefined. */
export const column = {
  request: 0,
  invoked: 1,
  completed: 2,
  argument: 3,
  result: 4,
  /** The value that the condition compares with. */
  required: 5,
  retryOf: 6,
  attempt: 7,
  version: 8,
  position: 9,
  units: 10,
  indexUnits: 11,
  bytes: 12,
  /** The ID of the interned `ClientFields`. */
  actor: 13,
  /** The ID of the interned `ItemFields`. */
  what: 14,
  /** The ID of the interned `RequestFields`, or NaN if the operation does not fit in a row. */
  how: 15,
  localIndexUnits: 16,
  otherRegionUnits: 17,
  /** The operation's index in the history. */
  place: 18,
  batch: 19,
  attributes: 20,
  invokedTick: 21,
  completedTick: 22,
  readsBack: 23,
} as const;
export const columnCount = 24;

type ClientFields = Pick<Operation, "client" | "process" | "tenant">;
type ItemFields = Pick<Operation, "key" | "item">;
type RequestFields = Pick<
  Operation,
  "kind" | "consistency" | "promised" | "phase" | "outcome" | "error" | "throttle" | "disposition"
> & {
  readonly requires: Condition["kind"] | undefined;
};

/** A sequence of rows, in memory or on disk. */
export interface OperationRows {
  at(row: number, column: number): number;
}

/** Encodes operations as rows and decodes them again. */
export class RowFormat {
  private readonly clients = new InternTable<ClientFields>();
  private readonly items = new InternTable<ItemFields>();
  private readonly requests = new InternTable<RequestFields>();
  readonly attributes = new InternTable<Operation["attributes"]>();
  /** The operations that do not fit in a row, by index in the history. */
  private readonly unencoded = new Map<number, Operation>();
  private readonly row = new Float64Array(columnCount);
  /** True while no operation is a transaction, a query or a scan. */
  isOfSingleItems = true;

  /**
   * Encodes an operation as a row. If it does not fit, the row's `how` is NaN and the operation
   * stays in memory. The returned array is reused by the next call.
   */
  rowOf(operation: Operation, index: number): Float64Array {
    const { row } = this;
    const { key, item } = operation;
    row[column.place] = index;
    row[column.what] = this.items.intern(key, () => (item === undefined ? { key } : { key, item }));
    if (fitsInRow(operation)) this.fill(operation);
    else {
      row[column.how] = Number.NaN;
      this.unencoded.set(index, operation);
      if (operation.range !== undefined || operation.parts !== undefined)
        this.isOfSingleItems = false;
    }
    return row;
  }

  operationIn(rows: OperationRows, row: number): Operation {
    return Number.isNaN(rows.at(row, column.how))
      ? this.unencoded.get(rows.at(row, column.place))!
      : (new StoredOperation(this, rows, row) as Operation);
  }

  getClient = (id: number): ClientFields => this.clients.at(id);
  getItem = (id: number): ItemFields => this.items.at(id);
  howAt = (id: number): RequestFields => this.requests.at(id);

  private fill(operation: Operation): void {
    const { row } = this;
    const { condition, tenant, throttle, promised, attributes, disposition } = operation;
    const { client, process, kind, consistency, phase, outcome, error } = operation;
    const requires = condition?.kind;
    const required = condition !== undefined && "value" in condition ? condition.value : undefined;
    const limit = throttle === undefined ? "" : `${throttle.reason} ${throttle.resource}`;
    row[column.request] = operation.request;
    row[column.invoked] = operation.invoked;
    row[column.completed] = toNumberOrNaN(operation.completed);
    row[column.invokedTick] = operation.invokedTick ?? Number.NaN;
    row[column.completedTick] = operation.completedTick ?? Number.NaN;
    row[column.argument] = toNumberOrNaN(operation.argument);
    row[column.result] = toNumberOrNaN(operation.result);
    row[column.required] = toNumberOrNaN(required);
    row[column.retryOf] = toNumberOrNaN(operation.retryOf);
    row[column.attempt] = operation.attempt;
    row[column.version] = toNumberOrNaN(operation.version);
    row[column.position] = toNumberOrNaN(operation.position);
    row[column.units] = toNumberOrNaN(operation.units);
    row[column.indexUnits] = toNumberOrNaN(operation.indexUnits);
    row[column.localIndexUnits] = toNumberOrNaN(operation.localIndexUnits);
    row[column.otherRegionUnits] = toNumberOrNaN(operation.otherRegionUnits);
    row[column.bytes] = toNumberOrNaN(operation.bytes);
    row[column.batch] = toNumberOrNaN(operation.batch);
    row[column.readsBack] = toNumberOrNaN(operation.readsBack);
    row[column.attributes] = toNumberOrNaN(
      attributes && this.attributes.intern(JSON.stringify(attributes), () => attributes),
    );
    row[column.actor] = this.clients.intern(process, () =>
      tenant === undefined ? { client, process } : { client, process, tenant },
    );
    row[column.how] = this.requests.intern(
      `${kind} ${consistency} ${phase} ${outcome} ${error} ${requires} ${limit} ${disposition}`,
      () => {
        const known = {
          kind,
          consistency,
          phase,
          outcome,
          error,
          requires,
          ...(disposition && { disposition }),
        };
        const fields = promised === undefined ? known : { ...known, promised };
        return throttle === undefined ? fields : { ...fields, throttle };
      },
    );
  }
}

const toNumberOrNaN = (value: unknown): number => (typeof value === "number" ? value : Number.NaN);

function fitsInRow(operation: Operation): boolean {
  const { outcome, completed, argument, result, condition } = operation;
  const { siblings, range, page, parts, token, reasons } = operation;
  return (
    outcome !== "info" &&
    operation.neededHealing === undefined &&
    completed !== undefined &&
    typeof argument !== "string" &&
    typeof result !== "string" &&
    !(condition !== undefined && "value" in condition && typeof condition.value === "string") &&
    (siblings ?? range ?? page ?? parts ?? token ?? reasons) === undefined
  );
}

class InternTable<T> {
  private readonly numbers = new Map<string, number>();
  private readonly values: T[] = [];

  intern(name: string, make: () => T): number {
    const known = this.numbers.get(name);
    if (known !== undefined) return known;
    this.numbers.set(name, this.values.length);
    return this.values.push(make()) - 1;
  }

  at(number: number): T {
    return this.values[number]!;
  }
}

/** A view of a row that decodes each field on access. */
class StoredOperation {
  private readonly format: RowFormat;
  private readonly rows: OperationRows;
  private readonly row: number;

  constructor(format: RowFormat, rows: OperationRows, row: number) {
    this.format = format;
    this.rows = rows;
    this.row = row;
  }

  get request(): Operation["request"] {
    return this.rows.at(this.row, column.request) as Operation["request"];
  }

  get invoked(): Operation["invoked"] {
    return this.rows.at(this.row, column.invoked) as Operation["invoked"];
  }

  get completed(): SimTime | undefined {
    return this.readOptional(column.completed) as SimTime | undefined;
  }

  get invokedTick(): number | undefined {
    return this.readOptional(column.invokedTick);
  }

  get completedTick(): number | undefined {
    return this.readOptional(column.completedTick);
  }

  get argument(): number | undefined {
    return this.readOptional(column.argument);
  }

  get result(): number | undefined {
    return this.readOptional(column.result);
  }

  get retryOf(): Operation["request"] | undefined {
    return this.readOptional(column.retryOf) as Operation["request"] | undefined;
  }

  get attempt(): number {
    return this.rows.at(this.row, column.attempt);
  }

  get version(): number | undefined {
    return this.readOptional(column.version);
  }

  get position(): number | undefined {
    return this.readOptional(column.position);
  }

  get units(): number | undefined {
    return this.readOptional(column.units);
  }

  get indexUnits(): number | undefined {
    return this.readOptional(column.indexUnits);
  }

  get localIndexUnits(): number | undefined {
    return this.readOptional(column.localIndexUnits);
  }

  get otherRegionUnits(): number | undefined {
    return this.readOptional(column.otherRegionUnits);
  }

  get bytes(): number | undefined {
    return this.readOptional(column.bytes);
  }

  get batch(): Operation["batch"] {
    return this.readOptional(column.batch) as Operation["batch"];
  }

  get readsBack(): Operation["readsBack"] {
    return this.readOptional(column.readsBack) as Operation["readsBack"];
  }

  get attributes(): Operation["attributes"] {
    const id = this.readOptional(column.attributes);
    return id === undefined ? undefined : this.format.attributes.at(id);
  }

  get client(): Operation["client"] {
    return this.clientFields.client;
  }

  get process(): Operation["process"] {
    return this.clientFields.process;
  }

  get tenant(): Operation["tenant"] {
    return this.clientFields.tenant;
  }

  get key(): Operation["key"] {
    return this.itemFields.key;
  }

  get item(): Operation["item"] {
    return this.itemFields.item;
  }

  get kind(): Operation["kind"] {
    return this.requestFields.kind;
  }

  get consistency(): Operation["consistency"] {
    return this.requestFields.consistency;
  }

  get promised(): Operation["promised"] {
    return this.requestFields.promised;
  }

  get phase(): Operation["phase"] {
    return this.requestFields.phase;
  }

  get outcome(): Operation["outcome"] {
    return this.requestFields.outcome;
  }

  get error(): Operation["error"] {
    return this.requestFields.error;
  }

  get disposition(): Operation["disposition"] {
    return this.requestFields.disposition;
  }

  get throttle(): Operation["throttle"] {
    return this.requestFields.throttle;
  }

  get condition(): Condition | undefined {
    const { requires } = this.requestFields;
    if (requires === undefined) return undefined;
    const value = this.readOptional(column.required);
    return (value === undefined ? { kind: requires } : { kind: requires, value }) as Condition;
  }

  private get clientFields(): ClientFields {
    return this.format.getClient(this.rows.at(this.row, column.actor));
  }
  private get itemFields(): ItemFields {
    return this.format.getItem(this.rows.at(this.row, column.what));
  }
  private get requestFields(): RequestFields {
    return this.format.howAt(this.rows.at(this.row, column.how));
  }

  private readOptional(columnIndex: number): number | undefined {
    const value = this.rows.at(this.row, columnIndex);
    return Number.isNaN(value) ? undefined : value;
  }
}
