/**
 * Decoding of binary values. The API encodes them as base64, which preserves neither byte order nor
 * prefixes.
 */

const hexDigits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Decodes base64 to a string with one character per byte, which sorts in byte order. */
export const decodeBase64 = (base64: string): string => atob(base64);

/** Converts base64 to two hex digits per byte. */
export function base64ToHex(base64: string): string {
  const bytes = decodeBase64(base64);
  let hex = "";
  for (let index = 0; index < bytes.length; index += 1) hex += hexDigits[bytes.charCodeAt(index)];
  return hex;
}

const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

export const isBase64 = (text: string): boolean => base64.test(text);

/** Returns the decoded length of valid base64 text. */
export const base64Bytes = (text: string): number =>
  (text.length / 4) * 3 - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
