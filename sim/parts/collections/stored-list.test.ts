import test from "ava";
import { iterateInGroups, storedList } from "./stored-list.ts";

const numbers = Array.from({ length: 100 }, (_, place) => (place * 37) % 101);
const list = storedList({ length: numbers.length, at: (place) => numbers[place]! });
const isOdd = (value: number): boolean => value % 2 === 1;

test("a stored list behaves like the equivalent array", (t) => {
  t.true(Array.isArray(list));
  const [first, ...others] = list;
  t.deepEqual([first, ...others], numbers);
  for (const of of [
    (all: readonly number[]) => all,
    (all: readonly number[]) => all.filter(isOdd),
  ]) {
    const [stored, held] = [of(list), of(numbers)];
    t.deepEqual([...stored], [...held]);
    t.is(stored.length, held.length);
    t.deepEqual(
      stored.map((value, place) => value * place),
      held.map((value, place) => value * place),
    );
    t.deepEqual(
      stored.flatMap((value) => (value > 50 ? [value, 0] : [])),
      held.flatMap((value) => (value > 50 ? [value, 0] : [])),
    );
    t.is(
      stored.reduce((sum, value) => sum + value, 1),
      held.reduce((sum, value) => sum + value, 1),
    );
    t.is(
      stored.find((value) => value > 90),
      held.find((value) => value > 90),
    );
    t.is(
      stored.some((value) => value > 100),
      held.some((value) => value > 100),
    );
    t.is(
      stored.every((value) => value < 101),
      held.every((value) => value < 101),
    );
    // These methods have no dedicated implementation and use indexed access.
    t.deepEqual(stored.slice(3, 9), held.slice(3, 9));
    t.deepEqual(stored.toReversed(), held.toReversed());
    t.is(stored.indexOf(held[7]!), 7);
    t.is(stored.at(-1), held.at(-1));
    t.deepEqual([...stored.filter(isOdd)].sort(), held.filter(isOdd).sort());
    t.deepEqual(stored.filter(isOdd).sort(), held.filter(isOdd).sort());
    t.is(stored[held.length], undefined);
    t.is(stored[2], held[2]);
    t.is(stored.findLastIndex(isOdd), held.findLastIndex(isOdd));
  }
});

test("a filtered list can be filtered again, down to an empty list", (t) => {
  const both = (all: readonly number[]) => all.filter(isOdd).filter((value) => value > 60);
  t.deepEqual([...both(list)], both(numbers));
  const none = list.filter(() => false);
  t.deepEqual([...none, none.length, none[0], none.at(-1)], [0, undefined, undefined]);
});

test("a stored list and its filtered views can be iterated in groups", (t) => {
  const piece = (rest: number) => {
    const places = numbers.flatMap((value, place) => (value % 3 === rest ? [place] : []));
    return {
      items: places.map((place) => numbers[place]!),
      placeOf: (item: number) => places[item]!,
    };
  };
  const pieces = () => [piece(0), piece(1), piece(2)];
  const parted = storedList({ length: 100, at: (place) => numbers[place]!, pieces });
  const expected = [0, 1, 2].map((rest) => numbers.filter((value) => value % 3 === rest));
  t.deepEqual([...iterateInGroups(parted)], expected);
  t.deepEqual(
    [...iterateInGroups(parted.filter(isOdd))],
    expected.map((some) => some.filter(isOdd)),
  );
  t.deepEqual([...iterateInGroups(list)], [numbers]);
  t.deepEqual([...iterateInGroups(numbers)], [numbers]);
});

test("a stored list is read-only", (t) => {
  t.throws(() => {
    (list as number[])[0] = 1;
  });
});
