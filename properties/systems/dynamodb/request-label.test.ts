import test from "ava";
import type { Address } from "../../../sim/kernel/role.ts";
import { createInternalRequestId } from "../../../sim/systems/dynamodb/internal-request-ids.ts";
import { formatRequestLabel } from "./request-label.ts";

test("a request is named by the ID that its client knows", (t) => {
  t.is(formatRequestLabel(46), "r46");
  t.is(formatRequestLabel(-3_014_658), "r46");
  t.is(formatRequestLabel(-1), "an internal request");
  t.is(
    formatRequestLabel(createInternalRequestId("router-a" as Address, 3)),
    "an internal request",
  );
});
