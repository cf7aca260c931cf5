/**
 * Computes the size of a DynamoDB item from its stored JSON (Developer Guide, item sizes and
 * formats). It is independent of the implementation that replicas use.
 */

import { parseDecimal } from "../../../../sim/parts/items/decimal.ts";
import { utf8Length } from "../../../../sim/parts/items/utf8.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";

type Members = Readonly<Record<string, unknown>>;

export const documentSize = (text: Value): number =>
  membersSize(JSON.parse(String(text)) as Members);

const membersSize = (members: Members): number =>
  Object.entries(members).reduce(
    (sum, [name, value]) => sum + utf8Length(name) + valueSize(value),
    0,
  );

/**
 * Returns the size in bytes of an attribute value such as `{ "S": "text" }`. A map or list takes 3
 * bytes, plus 1 byte per element, plus its contents.
 */
function valueSize(value: unknown): number {
  const [type = "", content] = Object.entries(value as Members)[0] ?? [];
  switch (type) {
    case "M":
      return 3 + Object.keys(content as Members).length + membersSize(content as Members);
    case "L":
      return (content as unknown[]).reduce<number>(
        (sum, element) => sum + 1 + valueSize(element),
        3,
      );
    case "SS":
    case "NS":
    case "BS":
      return (content as string[]).reduce((sum, element) => sum + textSize(type[0]!, element), 0);
    case "BOOL":
    case "NULL":
      return 1;
    default:
      return textSize(type, content as string);
  }
}

/** Returns the size of a string ("S"), a base64-encoded binary value ("B") or a number. */
function textSize(type: string, text: string): number {
  if (type === "S") return utf8Length(text);
  return type === "B" ? Math.floor((text.replace(/=+$/, "").length * 3) / 4) : numberSize(text);
}

/**
 * A number takes one byte per two digits on each side of the decimal point, without leading and
 * trailing zeros, plus one byte, plus one more if it is negative.
 */
function numberSize(text: string): number {
  const { negative = false, digits = "", exponent = 0 } = parseDecimal(text) ?? {};
  const integerDigits = digits.slice(0, Math.max(0, exponent));
  const pairs =
    Math.ceil(integerDigits.length / 2) + Math.ceil((digits.length - integerDigits.length) / 2);
  return 1 + pairs + (negative ? 1 : 0);
}
