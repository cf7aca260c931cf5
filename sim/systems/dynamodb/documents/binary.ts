/** Binary values: the API has them as base64, which neither sorts nor has the bytes' prefixes. */

const hexDigits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** A sign for each byte, in the bytes' order. */
export const bytesOf = (base64: string): string => atob(base64);

/** Two digits for each byte. */
export function hexOf(base64: string): string {
  const bytes = bytesOf(base64);
  let hex = "";
  for (let index = 0; index < bytes.length; index += 1) hex += hexDigits[bytes.charCodeAt(index)];
  return hex;
}

const base64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

export const isBase64 = (text: string): boolean => base64.test(text);

/** Bytes that valid base64 stands for. */
export const base64Bytes = (text: string): number =>
  (text.length / 4) * 3 - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
