/** Formats the requests of a script as text. */

import { formatCall } from "../../../properties/failure-timeline/call-text.ts";
import { clientName, type ScriptOperation } from "./script.ts";

/** Example: "12.345 ms client-a-1 put key-4". */
export const formatScriptOperation = (operation: ScriptOperation): string =>
  `${operation.at / 1_000} ms ${clientName(operation)} ${formatCall(operation.call)}`;
