import test from "ava";
import type { History, Operation } from "../../../../sim/client/history.ts";
import { setAdditionsSurvive } from "../../../checks/histories/set-additions-survive.ts";
import { setRemovalsSurvive } from "./set-removals-survive.ts";

/**
 * Parses a history. In "0 put a b", client 0 writes a cart with a and b. In "1 get a|a c", client 1
 * reads two sibling carts. "audit a" is a final read.
 */
function history(...lines: readonly string[]): History {
  const operations = lines.map((line, index) => {
    const [, client = "2", kind = "audit", cart = ""] = /^(?:(\d) )?(\w+) ?(.*)$/.exec(line)!;
    const carts = cart.split("|");
    const found = carts.length > 1 ? { siblings: carts } : { result: cart };
    return {
      request: index,
      client: Number(client),
      kind: kind === "put" ? "put" : "get",
      key: "cart",
      phase: kind === "audit" ? "audit" : "load",
      outcome: "ok",
      argument: cart,
      invoked: 10 * index,
      completed: 10 * index + 5,
      ...found,
    } as unknown as Operation;
  });
  return { operations } as unknown as History;
}

test("DY-34: concurrent writes to a cart lose no added item", (t) => {
  const both = ["0 put a", "1 get a", "0 put a b", "1 put a c"];
  t.like(setAdditionsSurvive.check(history(...both, "audit a b|a c")), {
    verdict: "holds",
    checked: 3,
  });
  t.like(setAdditionsSurvive.check(history(...both, "audit a c")), {
    verdict: "broken",
    operations: [2],
  });
});

test("the items of a cart whose final read failed are not counted as lost", (t) => {
  const { operations } = history("0 put a", "audit ");
  const evaluate = (outcome: string) =>
    setAdditionsSurvive.check({
      operations: [operations[0], { ...operations[1], outcome }],
    } as unknown as History).verdict;
  t.deepEqual(["ok", "info", "fail"].map(evaluate), ["broken", "unknown", "unknown"]);
});

test("DY-35: an item removed in one concurrent write reappears from the other", (t) => {
  const both = ["0 put a b", "1 get a b", "0 put a", "1 put a b c"];
  const merged = setRemovalsSurvive.check(history(...both, "1 get a|a b c"));
  t.like(merged, { verdict: "broken", operations: [2, 4] });
  t.like(setRemovalsSurvive.check(history(...both, "1 get a")), { verdict: "holds", checked: 1 });
});

test("the verdict is unknown if no cart was changed", (t) => {
  t.is(setAdditionsSurvive.check(history("0 get ", "audit ")).verdict, "unknown");
  t.is(setRemovalsSurvive.check(history("0 put a", "audit a")).verdict, "unknown");
});
