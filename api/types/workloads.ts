// Types for workloads

export type {
  AnyCall,
  BatchCall,
  BatchedCall,
  CallTarget,
  ConditionalCall,
  GetCall,
  IdSource,
  InteractiveCall,
  InteractiveStep,
  PageCall,
  TransactCall,
  ValuelessPut,
  WriteCall,
  WriteRequirement,
} from "../../sim/client/call.ts";
export type { Move as TransferProgress } from "../../sim/client/move.ts";
export type {
  Column,
  ColumnMapping,
  LogFormat,
  RecordedLog,
  RecordedOperation,
  RejectedLine,
} from "../../sim/client/request-log/recorded-log.ts";
export type { ReservedIds } from "../../sim/client/scripted-ids.ts";
export type { ClientSettings } from "../../sim/client/settings.ts";
export type { ClosedArrivals, OpenArrivals, RateStep } from "../../sim/client/workload/arrivals.ts";
export type { AttributeChoice, RelativeTimeRange } from "../../sim/client/workload/attributes.ts";
export type {
  KeyChoice,
  NumberedKeys,
  Options as KeyOptions,
} from "../../sim/client/workload/keys.ts";
export type { Mix, MixKind } from "../../sim/client/workload/mix.ts";
export type {
  IndexQueries,
  Paging,
  Queries,
  QueryChoice,
  Scans,
} from "../../sim/client/workload/page-choice.ts";
export type { Preset, PresetOptions } from "../../sim/client/workload/presets.ts";
export type { ReadBack } from "../../sim/client/workload/read-back.ts";
export type { SortChoice } from "../../sim/client/workload/sort-keys.ts";
export type {
  TransactionChoice,
  TransferOptions,
} from "../../sim/client/workload/transaction-choice.ts";
export type { SetChange } from "../../sim/client/workload/word-sets.ts";
export type {
  DrawnWorkload,
  Load as WorkloadOptions,
  Reads,
  RecordedWorkload,
} from "../../sim/client/workload/workload.ts";
