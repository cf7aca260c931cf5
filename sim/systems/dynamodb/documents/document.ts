/**
 * Items in the API's format: named, typed attributes. A replica stores an item as its JSON text, so
 * logs, indexes, streams and checkers handle it like any other value.
 */

/** As in the API's JSON, numbers are strings of up to 38 digits and binary values are base64. */
export type AttributeValue =
  | { readonly S: string }
  | { readonly N: string }
  | { readonly B: string }
  | { readonly BOOL: boolean }
  | { readonly NULL: true }
  | { readonly SS: readonly string[] }
  | { readonly NS: readonly string[] }
  | { readonly BS: readonly string[] }
  | { readonly L: readonly AttributeValue[] }
  | { readonly M: Document };

export type Document = Readonly<Record<string, AttributeValue>>;
