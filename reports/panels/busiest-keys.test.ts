import test from "ava";
import { createShortHistory } from "../test/sample/short-history.ts";
import { renderBusiestKeys } from "./busiest-keys.ts";

const asked = (key: string, times: number, refused = 0) =>
  Array.from({ length: times }, (_, index) => ({
    kind: "get" as const,
    key,
    ...(index < refused ? { outcome: "fail" as const, error: "throttled" as const } : {}),
  }));

test("the busiest keys come first, with their share of the traffic and their throttle rate", (t) => {
  const load = createShortHistory([
    ...asked("cold", 1),
    ...asked("<hot>", 8, 2),
    ...asked("warm", 1),
  ]);
  const text = renderBusiestKeys(load)
    ?.markup.replaceAll(/<[^>]+>/g, " ")
    .replaceAll(/\s+/g, " ");
  t.regex(text ?? "", /&lt;hot&gt; 8 80 % 25 % cold 1 10 % 0 % warm 1 10 % 0 %/);
});

test("a workload with a single key has no table", (t) => {
  t.is(renderBusiestKeys(createShortHistory(asked("only", 3))), undefined);
});
