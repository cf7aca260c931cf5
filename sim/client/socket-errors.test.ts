import test from "ava";
import type { RequestId } from "../parts/requests/operation.ts";
import { recordDisconnect } from "./socket-errors.ts";

test("a reset also ends the requests that outlived a timeout of the connection", (t) => {
  const history = {};
  const request = 1 as RequestId;
  t.deepEqual(recordDisconnect(history, "timeout", [request], "server"), []);
  t.deepEqual(recordDisconnect(history, "reset", [request], "server"), [
    { kind: "failed", request, reason: "connection-reset" },
  ]);
});
