import test from "ava";
import { servesUntil } from "./leader-lease-end.ts";

test("a leader without state is not serving", (t) => {
  t.is(servesUntil({ state: undefined } as never, {} as never), undefined);
});
