// Types for requests and histories

export type {
  FaultPeriod,
  FinalState,
  IsolatedSide,
  OutageScopes,
  Outcome as OperationOutcome,
  PageRange,
  PartOperation,
  UntouchedItems,
} from "../../sim/client/history.ts";
export type { Failure, FailureCause } from "../../sim/client/request-classes.ts";
export type { UnservedKind } from "../../sim/client/unserved.ts";
export type { Condition, Value } from "../../sim/parts/requests/condition.ts";
export type {
  FailReason,
  RejectReason,
  SystemErrorName,
  Throttle,
} from "../../sim/parts/requests/error-reasons.ts";
export type { ItemKey } from "../../sim/parts/requests/item-key.ts";
export type {
  Attributes,
  BaseRequest,
  ConditionalWrite,
  Consistency,
  Delete,
  Done,
  Failed,
  Get,
  ItemAddress,
  Page,
  PageItem,
  PageRequest,
  PartDone,
  PlainRequest,
  Put,
  Query,
  Rejected,
  RequestGrouping,
  ResultSelection,
  Scan,
  SortKey,
  SortKeyCondition,
  TransactAction,
  TransactGet,
  TransactRequest,
  TransactWrite,
  Update,
  Write,
} from "../../sim/parts/requests/operation.ts";
