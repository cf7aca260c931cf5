import { hideFields } from "../parts/text/hide-fields.ts";

/** A fault's position in its schedule, or a label such as the name of the function that builds it. */
export type FaultLocation = string | { readonly index: number; readonly kind?: string };

export const withKind = (where: FaultLocation, kind: string): FaultLocation =>
  typeof where === "string" ? `${where} (${kind})` : { ...where, kind };

const formatLocation = (where: FaultLocation): string =>
  typeof where === "string"
    ? where
    : `Fault ${where.index + 1}${where.kind ? ` (${where.kind})` : ""}`;

/** An invalid fault. The reader of a file uses the fields to name the fault in its own terms. */
export class FaultError extends RangeError {
  readonly location: Exclude<FaultLocation, string> | undefined;
  /** The message after the fault's name, without the final period. */
  readonly detail: string;
  /** The field, the value, or both, that the error is about. */
  readonly path: readonly unknown[];

  constructor(where: FaultLocation, detail: string, path: readonly unknown[] = []) {
    super(`${formatLocation(where)}${detail}.`);
    this.location = typeof where === "string" ? undefined : where;
    this.detail = detail;
    this.path = path;
    hideFields<FaultError>(this, "location", "detail", "path");
  }
}
