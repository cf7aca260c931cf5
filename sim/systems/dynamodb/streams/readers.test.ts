import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, ms } from "../../../kernel/time.ts";
import { configure } from "../config.ts";
import { admitReader, type Readers, takeTurn } from "./readers.ts";

const config = configure();
const at = (time: number): LocalTime => time as LocalTime;
const one = "one" as Address;

test("three readers take turns, and two are never throttled", (t) => {
  const countServed = (names: readonly string[]) => {
    const turns = { served: new Map(), waiting: new Map() };
    const polls = Array.from({ length: 240 }, (_, poll) =>
      names.map((name) => takeTurn(turns, name, at(ms(250 * poll)), 2)),
    );
    t.true(polls.every((served) => served.filter(Boolean).length <= 2));
    return names.map((_, reader) => polls.filter((served) => served[reader]).length);
  };
  t.deepEqual(countServed(["a", "b"]), [240, 240]);
  for (const count of countServed(["a", "b", "c"])) t.true(count > 60 && count < 200, `${count}`);
});

test("a reader can make five calls per second", (t) => {
  const readers: Readers = new Map();
  const calls = [0, 100, 200, 300, 400, 500].map((time) =>
    admitReader(readers, one, at(ms(time)), config),
  );
  t.deepEqual(calls, [true, true, true, true, true, false]);
  t.true(admitReader(readers, one, at(ms(1_001)), config));
});
