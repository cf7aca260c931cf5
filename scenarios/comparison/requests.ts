import type { LogicalRequest } from "../../properties/metrics/availability.ts";
import type { Operation } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";

export const isUnsupported = ({ last }: LogicalRequest): boolean => last.error === "unsupported";

export const hasWritten = (operations: readonly Operation[]): boolean =>
  operations.some((operation) => mayWrite(operation) && operation.outcome === "ok");
