import { fc, testProp } from "@fast-check/ava";
import { satisfies } from "./condition.ts";
import type { AttributeValue, Document } from "./document.ts";
import type { Condition, NewValue, Operand, Path, UpdateAction } from "./expression.ts";
import { listConditionPaths } from "./expression-paths.ts";
import { projectDocument } from "./project.ts";
import { readExpressions } from "./read-expressions.ts";
import { readDocument } from "./read-value.ts";

/** Names that are not keywords, and some that require a "#name" placeholder. */
const names = fc.constantFrom("alpha", "beta", "gamma", "__proto__", "status", "a.b", "[3]", "");
const attribute = names.filter((name) => name !== "");
const steps = fc.array(fc.oneof(attribute, fc.nat(9)), { maxLength: 4 });
const paths: fc.Arbitrary<Path> = fc
  .tuple(attribute, steps)
  .map(([first, rest]) => [first, ...rest]);

const texts = fc.string({ maxLength: 5 }).map((S): AttributeValue => ({ S }));
const numbers = fc.integer().map((N): AttributeValue => ({ N: String(N) }));
const ordered = fc.oneof(texts, numbers);
const { value: anyValue } = fc.letrec<{ value: AttributeValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    texts,
    numbers,
    fc.boolean().map((BOOL) => ({ BOOL })),
    fc.uniqueArray(fc.string(), { minLength: 1, maxLength: 3 }).map((SS) => ({ SS })),
    fc.array(tie("value"), { maxLength: 3 }).map((L) => ({ L })),
    fc.dictionary(attribute, tie("value"), { maxKeys: 3 }).map((M) => ({ M: { ...M } })),
  ),
}));

const valueOperands = (values: fc.Arbitrary<AttributeValue>): fc.Arbitrary<Operand> =>
  values.map((value) => ({ kind: "value", value }));
const pathOperands: fc.Arbitrary<Operand> = paths.map((path) => ({ kind: "path", path }));
const sizes: fc.Arbitrary<Operand> = pathOperands.map((of) => ({ kind: "size", of }));

const { condition: conditions } = fc.letrec<{ condition: Condition }>((tie) => ({
  condition: fc.oneof(
    { maxDepth: 4, withCrossShrink: true },
    fc.record({
      kind: fc.constant("compare" as const),
      comparator: fc.constantFrom("=", "<>", "<", "<=", ">", ">="),
      left: fc.oneof(pathOperands, sizes),
      right: valueOperands(ordered),
    }),
    fc.record({
      kind: fc.constant("in" as const),
      operand: pathOperands,
      among: fc.array(valueOperands(anyValue), { minLength: 1, maxLength: 3 }),
    }),
    fc.record({
      kind: fc.constantFrom("attribute_exists" as const, "attribute_not_exists" as const),
      path: paths,
    }),
    fc.record({
      kind: fc.constant("contains" as const),
      operand: pathOperands,
      part: valueOperands(anyValue),
    }),
    fc.record({ kind: fc.constant("not" as const), condition: tie("condition") }),
    fc.record({
      kind: fc.constantFrom("and" as const, "or" as const),
      conditions: fc.array(tie("condition"), { minLength: 2, maxLength: 3 }),
    }),
  ),
}));

/** Formats expressions and collects the names and values that they need. */
class Writer {
  readonly names: Record<string, string> = {};
  readonly values: Record<string, AttributeValue> = {};

  path = (path: Path): string =>
    path
      .map((step, index) => {
        if (typeof step === "number") return `[${step}]`;
        const defined = `#n${Object.keys(this.names).length}`;
        if (!/^(alpha|beta|gamma)$/.test(step)) this.names[defined] = step;
        return `${index === 0 ? "" : "."}${defined in this.names ? defined : step}`;
      })
      .join("");

  value = (value: AttributeValue): string => {
    const defined = `:v${Object.keys(this.values).length}`;
    this.values[defined] = value;
    return defined;
  };

  operand = (operand: Operand): string => {
    if (operand.kind === "size") return `size(${this.operand(operand.of)})`;
    return operand.kind === "path" ? this.path(operand.path) : this.value(operand.value);
  };

  condition = (condition: Condition): string => {
    switch (condition.kind) {
      case "and":
      case "or":
        return condition.conditions
          .map((one) =>
            one.kind === "and" || one.kind === "or"
              ? `(${this.condition(one)})`
              : this.condition(one),
          )
          .join(` ${condition.kind} `);
      case "not": {
        const { kind } = condition.condition;
        const inner = this.condition(condition.condition);
        return kind === "and" || kind === "or" ? `NOT (${inner})` : `NOT ${inner}`;
      }
      case "compare":
        return `${this.operand(condition.left)} ${condition.comparator} ${this.operand(condition.right)}`;
      case "in":
        return `${this.operand(condition.operand)} IN (${condition.among.map(this.operand).join(",")})`;
      case "attribute_exists":
      case "attribute_not_exists":
        return `${condition.kind}(${this.path(condition.path)})`;
      case "contains":
        return `contains(${this.operand(condition.operand)}, ${this.operand(condition.part)})`;
      default:
        throw new Error(`no ${condition.kind} is written`);
    }
  };

  newValue = (value: NewValue): string => {
    switch (value.kind) {
      case "path":
        return this.path(value.path);
      case "value":
        return this.value(value.value);
      case "if_not_exists":
        return `if_not_exists(${this.path(value.path)}, ${this.newValue(value.otherwise)})`;
      case "list_append":
        return `list_append(${this.newValue(value.left)}, ${this.newValue(value.right)})`;
      default:
        return `${this.newValue(value.left)} ${value.kind} ${this.newValue(value.right)}`;
    }
  };

  get definitions() {
    const given = <Defined extends object>(defined: Defined) =>
      Object.keys(defined).length === 0 ? undefined : defined;
    return {
      ExpressionAttributeNames: given(this.names),
      ExpressionAttributeValues: given(this.values),
    };
  }
}

testProp("a condition that is written is read as it was", [conditions], (t, condition) => {
  const writer = new Writer();
  const FilterExpression = writer.condition(condition);
  const read = readExpressions({ FilterExpression, ...writer.definitions });
  t.deepEqual(read.filter, condition);
});

const actions: fc.Arbitrary<UpdateAction[]> = fc
  .uniqueArray(fc.constantFrom("alpha", "beta", "gamma", "status", "__proto__"), { minLength: 1 })
  .chain((written) =>
    fc.tuple(
      ...written.map((name) =>
        steps.chain((rest) => {
          const path: Path = [name, ...rest];
          const value = fc.oneof(
            anyValue.map((given): NewValue => ({ kind: "value", value: given })),
            paths.map((from): NewValue => ({ kind: "path", path: from })),
            fc.tuple(paths, numbers).map(
              ([from, given]): NewValue => ({
                kind: "-",
                left: {
                  kind: "if_not_exists",
                  path: from,
                  otherwise: { kind: "value", value: given },
                },
                right: { kind: "value", value: given },
              }),
            ),
          );
          return fc.oneof(
            value.map((given): UpdateAction => ({ kind: "set", path, value: given })),
            fc.constant<UpdateAction>({ kind: "remove", path }),
          );
        }),
      ),
    ),
  );

testProp("an update that is written is read as it was", [actions], (t, written) => {
  const writer = new Writer();
  const sets = written.flatMap((action) => (action.kind === "set" ? action : []));
  const removes = written.filter(({ kind }) => kind === "remove");
  const UpdateExpression = [
    sets.length === 0
      ? ""
      : `SET ${sets.map(({ path, value }) => `${writer.path(path)} = ${writer.newValue(value)}`)}`,
    removes.length === 0 ? "" : `REMOVE ${removes.map(({ path }) => writer.path(path))}`,
  ].join(" ");
  const { update } = readExpressions({ UpdateExpression, ...writer.definitions });
  t.deepEqual(update, [...sets, ...removes]);
});

const items = fc
  .dictionary(attribute, anyValue, { maxKeys: 5 })
  .map((item): Document => ({ ...item }));

testProp("an item is read as it was, and again", [items], (t, item) => {
  const read = readDocument(JSON.parse(JSON.stringify(item)));
  t.deepEqual(readDocument(read), read);
  t.deepEqual(Object.keys(read), Object.keys(item));
});

testProp(
  "a condition sees only what its paths lead to",
  [items, conditions],
  (t, item, condition) => {
    const named = new Set(listConditionPaths(condition).map(([name]) => name!));
    const rest = projectDocument(
      item,
      [...named].map((name) => [name]),
    );
    t.is(satisfies(item, condition), satisfies(rest, condition));
    t.is(satisfies(item, { kind: "not", condition }), !satisfies(item, condition));
  },
);
