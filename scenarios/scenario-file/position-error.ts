import { hideFields } from "../../sim/parts/text/hide-fields.ts";
import { InputError } from "../inputs/parsing.ts";

/** An error at a position of a scenario file. */
export class PositionError extends InputError {
  /** "FILE:LINE:COLUMN", or the flag that gave the value. */
  readonly position: string;
  /** The message without the position. */
  readonly reason: string;

  constructor(position: string, reason: string) {
    super(`${position}: ${reason}`);
    this.position = position;
    this.reason = reason;
    hideFields<PositionError>(this, "position", "reason");
  }
}

/** YAML reads "duration:10s" as one string. Returns the error's text if the string looks like that. */
export function describeMissingSpace(text: unknown): string | undefined {
  const [, key, value] = /^([a-z][\w-]*):(\S{1,40})/i.exec(String(text)) ?? [];
  if (typeof text !== "string" || key === undefined) return undefined;
  const shown = /^[[{]/.test(value!) ? `${value![0]}…` : value;
  return `a space is missing after the colon: expected "${key}: ${shown}"`;
}
