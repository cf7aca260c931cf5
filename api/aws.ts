/** The entry point `quorate/aws`: runs your own AWS SDK code against a simulated DynamoDB. */

export type { CallFault, ProgramFault } from "../aws/calls/call-fault.ts";
export type { SeedsSummary } from "../aws/calls/seeds-summary.ts";
export type { SdkConfiguration } from "../aws/clock/sdk.ts";
export type { StreamHandlerOptions } from "../aws/lambda/handler-options.ts";
export type { LambdaContext, StreamEvent, StreamEventRecord } from "../aws/lambda/stream-event.ts";
export type { StreamHandler, StreamSubscription } from "../aws/lambda/stream-handler.ts";
export { everySeedPasses, FailedSeed } from "../aws/sdk-programs/every-seed-passes.ts";
export type { Clock, Program, World } from "../aws/sdk-programs/run-program.ts";
export type { SeedsOptions } from "../aws/sdk-programs/seeds-options.ts";
export {
  type SimulatedOptions,
  simulatedDynamoDB,
} from "../aws/sdk-programs/simulated-dynamodb.ts";

// Supporting types of `quorate/aws`

export type { BackgroundEffect } from "../aws/calls/background-fault.ts";
export type {
  CallFaultEffect,
  CallStage,
  CallTarget,
  LagFault,
  RejectionError,
  ReorderFault,
  ResponseOrder,
} from "../aws/calls/call-fault.ts";
export type { RequestAddress } from "../aws/calls/request-counter.ts";
export type { HttpRequest, HttpResponse } from "../aws/clock/sdk.ts";
export type { FilterCriteria } from "../aws/lambda/event-filter.ts";
export type { TestResult } from "../aws/sdk-programs/every-seed-passes.ts";
export type { TableSource } from "../aws/table-files/table-files.ts";
export type {
  AttributeValue,
  Document as ItemDocument,
} from "../sim/systems/dynamodb/documents/document.ts";
