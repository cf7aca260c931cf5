/**
 * Converts the legacy `AttributeUpdates` parameter to the same actions as an update expression.
 * `isOlder` marks an action as legacy, because it then has its own error message for a type
 * mismatch.
 */

import type { UpdateAction } from "../../../sim/systems/dynamodb/documents/expression.ts";
import { checkAttributeName } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { invalidValue } from "../api-error.ts";
import { getValueType } from "../items/keys.ts";
import type { ApiRequest } from "../shapes/requests.ts";

type Updates = NonNullable<ApiRequest<"UpdateItem">["AttributeUpdates"]>;

const setTypes = ["SS", "NS", "BS"];

export const convertAttributeUpdates = (updates: Updates): readonly UpdateAction[] =>
  Object.entries(updates).map(([name, update]) => convertUpdate(name, update));

function convertUpdate(name: string, { Action = "PUT", Value }: Updates[string]): UpdateAction {
  checkAttributeName(name);
  const path = [name];
  if (Value === undefined) {
    if (Action === "DELETE") return { kind: "remove", path };
    throw invalidValue("Only DELETE action is allowed when no attribute value is specified");
  }
  const value = Value.read();
  const type = getValueType(value);
  if (Action === "PUT") return { kind: "set", path, value: { kind: "value", value } };
  if (Action === "DELETE") {
    if (setTypes.includes(type)) return { kind: "delete", path, value, isOlder: true };
    throw invalidValue(`DELETE action with value is not supported for the type ${type}`);
  }
  if (type === "N" || type === "L" || setTypes.includes(type)) {
    return { kind: "add", path, value, isOlder: true };
  }
  throw invalidValue(`ADD action is not supported for the type ${type}`);
}
