/** `value` is the string that was put or appended, or that a get returned. */
export interface TextCall {
  readonly kind: "get" | "put" | "append";
  readonly value: string;
}
