import type {
  EtcdCall,
  EtcdOperation,
  EtcdRequest,
  EtcdResult,
} from "../linearizability/models/etcd.ts";
import { FormatError } from "./format-error.ts";
import { parseMultilineObjects } from "./json-objects.ts";

/** One client request from the `operations.json` file of etcd's robustness tests. */
export interface EtcdRecord {
  readonly line: number;
  readonly client: number;
  readonly call: EtcdCall;
  /** The invocation time in nanoseconds, which can exceed the safe range of a number. */
  readonly invoked: bigint;
  /** The response time, or undefined if the client did not learn the outcome. */
  readonly returned: bigint | undefined;
}

/** A write that a watch reported in `watch.json`. It took effect, whichever client sent it. */
interface EtcdEvent {
  readonly key: string;
  readonly value: string;
  readonly revision: number;
  readonly time: bigint;
}

export interface EtcdReport {
  readonly records: readonly EtcdRecord[];
  readonly events: readonly EtcdEvent[];
}

/** Integers beyond 2^53 are strings. */
type JsonInteger = number | string;

interface RawRange {
  readonly Start: string;
  readonly End?: string;
  readonly Limit?: number;
  readonly Revision?: number;
}

interface RawResult {
  readonly KVs?:
    | readonly { readonly Key: string; readonly Value?: RawValue; readonly ModRevision?: number }[]
    | null;
  readonly Count?: number;
  readonly Deleted?: number;
}

interface RawValue {
  readonly Value?: string;
  readonly Hash?: number;
}

interface RawOperation {
  readonly Type: string;
  readonly Range?: RawRange;
  readonly Put?: {
    readonly Key: string;
    readonly Value?: RawValue;
    readonly LeaseID?: JsonInteger;
  };
  readonly Delete?: { readonly Key: string };
}

interface RawRecord {
  readonly ClientId: number;
  readonly Call: JsonInteger;
  readonly Return: JsonInteger;
  readonly Input: {
    readonly Type: string;
    readonly Range?: RawRange | null;
    readonly Txn?: {
      readonly Conditions?:
        | readonly { readonly Key: string; readonly ExpectedRevision?: number }[]
        | null;
      readonly OperationsOnSuccess?: readonly RawOperation[] | null;
      readonly OperationsOnFailure?: readonly RawOperation[] | null;
    } | null;
    readonly LeaseGrant?: { readonly LeaseID: JsonInteger } | null;
    readonly LeaseRevoke?: { readonly LeaseID: JsonInteger } | null;
  };
  readonly Output: {
    readonly Revision?: number;
    readonly PersistedRevision?: number;
    readonly Error?: string;
    readonly ClientError?: string;
    readonly Persisted?: boolean;
    readonly PartialResponse?: boolean;
    readonly Range?: RawResult | null;
    readonly Txn?: {
      readonly Failure?: boolean;
      readonly Results?: readonly RawResult[] | null;
    } | null;
  };
}

interface RawWatch {
  readonly Responses:
    | readonly {
        readonly Time: JsonInteger;
        readonly Events?:
          | readonly {
              readonly Type: string;
              readonly Key: string;
              readonly Value?: RawValue;
              readonly Revision: number;
            }[]
          | null;
      }[]
    | null;
}

/**
 * Parses a client's operations or watch events. Reads of a past revision are skipped because they
 * do not constrain the order, and so are requests that the client library rejected.
 * @throws FormatError with the line of the first invalid object
 */
export function readEtcdReport(text: string): EtcdReport {
  const records: EtcdRecord[] = [];
  const events: EtcdEvent[] = [];
  for (const { value, at: lineNumber } of parseMultilineObjects(text)) {
    try {
      if ("Responses" in (value as object)) events.push(...parseEvents(value as RawWatch));
      else records.push(...parseRecord(value as RawRecord, lineNumber));
    } catch (error) {
      if (error instanceof FormatError) throw error;
      throw new FormatError(
        lineNumber,
        'expected an operation with "ClientId", "Input" and "Output"',
      );
    }
  }
  return { records, events };
}

const parseEvents = ({ Responses }: RawWatch): readonly EtcdEvent[] =>
  (Responses ?? []).flatMap(({ Time, Events }) =>
    (Events ?? [])
      .filter(({ Type }) => Type === "put-operation")
      .map(({ Key, Value, Revision }) => {
        return { key: Key, value: formatValue(Value), revision: Revision, time: BigInt(Time) };
      }),
  );

function parseRecord(raw: RawRecord, lineNumber: number): readonly EtcdRecord[] {
  const { Input, Output, ClientId, Call, Return } = raw;
  if ((Input.Range?.Revision ?? 0) > 0 || (Output.ClientError ?? "") !== "") return [];
  const hasResponse = !Output.Error && Output.Persisted !== true && Output.PartialResponse !== true;
  const revision = Output.PersistedRevision || Output.Revision || 0;
  const call: EtcdCall = {
    request: parseRequest(raw, lineNumber),
    revision: revision > 0 ? revision : undefined,
    answer: hasResponse ? parseResponse(raw) : undefined,
  };
  const returned = hasResponse ? BigInt(Return) : undefined;
  return [{ line: lineNumber, client: ClientId, call, invoked: BigInt(Call), returned }];
}

function parseRequest({ Input }: RawRecord, lineNumber: number): EtcdRequest {
  const { Type, Txn, LeaseGrant, LeaseRevoke, Range } = Input;
  switch (Type) {
    case "range":
      return { kind: "txn", conditions: [], success: [parseRange(Range!)], failure: [] };
    case "txn":
      return {
        kind: "txn",
        conditions: (Txn!.Conditions ?? []).map(({ Key, ExpectedRevision = 0 }) => {
          return { key: Key, revision: ExpectedRevision };
        }),
        success: (Txn!.OperationsOnSuccess ?? []).map((step) => parseOperation(step, lineNumber)),
        failure: (Txn!.OperationsOnFailure ?? []).map((step) => parseOperation(step, lineNumber)),
      };
    case "leaseGrant":
      return { kind: "grant", lease: String(LeaseGrant!.LeaseID) };
    case "leaseRevoke":
      return { kind: "revoke", lease: String(LeaseRevoke!.LeaseID) };
    case "defragment":
    case "compact":
      return { kind: "nothing" };
    default:
      throw new FormatError(
        lineNumber,
        `an operation has the type ${JSON.stringify(Type)}: expected range, txn, leaseGrant, leaseRevoke, defragment or compact`,
      );
  }
}

function parseOperation(
  { Type, Range, Put, Delete }: RawOperation,
  lineNumber: number,
): EtcdOperation {
  switch (Type) {
    case "range-operation":
      return parseRange(Range!);
    case "put-operation": {
      const { Key, Value, LeaseID = 0 } = Put!;
      const lease = LeaseID === 0 ? "" : String(LeaseID);
      return { kind: "put", key: Key, value: formatValue(Value), lease };
    }
    case "delete-operation":
      return { kind: "delete", key: Delete!.Key };
    default:
      throw new FormatError(
        lineNumber,
        `a transaction has the operation ${JSON.stringify(Type)}: expected range-operation, put-operation or delete-operation`,
      );
  }
}

const parseRange = ({ Start, End = "", Limit = 0 }: RawRange): EtcdOperation => ({
  kind: "range",
  start: Start,
  end: End,
  limit: Limit,
});

/** Returns the value, or its hash if it is long, because etcd's tests then store only the hash. */
const formatValue = ({ Value = "", Hash = 0 }: RawValue = {}): string =>
  Hash === 0 ? Value : `hash ${Hash}`;

function parseResponse({ Input, Output }: RawRecord): EtcdCall["answer"] {
  if (Input.Type === "range") return { failed: false, results: [parseResult(Output.Range!)] };
  const { Failure = false, Results } = Output.Txn ?? {};
  return { failed: Failure, results: (Results ?? []).map(parseResult) };
}

const parseResult = ({ KVs, Count = 0, Deleted = 0 }: RawResult): EtcdResult => ({
  items: (KVs ?? []).map(({ Key, Value, ModRevision = 0 }) => {
    return { key: Key, value: formatValue(Value), revision: ModRevision };
  }),
  count: Count,
  deleted: Deleted,
});
