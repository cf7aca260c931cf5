import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { Document } from "./document.ts";
import { projectDocument } from "./project.ts";
import { type ExpressionParameters, readExpressions } from "./read-expressions.ts";
import { ValidationError } from "./validation-error.ts";

const values = {
  ":s": { S: "text" },
  ":n": { N: "1" },
  ":m": { N: "9.0" },
  ":l": { L: [] },
  ":ss": { SS: ["a"] },
  ":yes": { BOOL: true },
  ":null": { NULL: true },
  ":t": { S: "SS" },
};
const names = { "#a": "a", "#b": "b" };

/** Builds a request that defines only the names and values above that its expressions use. */
function request(expressions: ExpressionParameters): ExpressionParameters {
  const text = Object.values(expressions).join(" ");
  const used = (given: object) => {
    const kept = Object.entries(given).filter(([key]) => new RegExp(`${key}\\b`).test(text));
    return kept.length === 0 ? undefined : Object.fromEntries(kept);
  };
  return {
    ExpressionAttributeNames: used(names),
    ExpressionAttributeValues: used(values),
    ...expressions,
  };
}

function messageOf(asked: ExpressionParameters): string {
  try {
    readExpressions(asked);
    return "read";
  } catch (error) {
    if (error instanceof ValidationError) return error.message;
    throw error;
  }
}

const distinct =
  "The first operand must be distinct from the remaining operands for this operator or function; ";
const operandType = "Incorrect operand type for operator or function; operator or function: ";
const operandCount =
  "Incorrect number of operands for operator or function; operator or function: ";
const misuse = "The function is not allowed to be used this way in an expression; function: ";
const many = (count: number, term: string, between: string): string =>
  Array.from({ length: count }, () => term).join(between);

const refusedConditions: readonly (readonly [text: string, message: string])[] = [
  ["", "The expression can not be empty;"],
  ["  ", 'Syntax error; token: "<EOF>", near: "  "'],
  ["age >", 'Syntax error; token: "<EOF>", near: ">"'],
  ["age > > :n", 'Syntax error; token: ">", near: "> > :n"'],
  ["age == :n", 'Syntax error; token: "=", near: "== :n"'],
  ["age > 5 ", 'Syntax error; token: "5", near: "> 5 "'],
  ["c[-1] = :n", 'Syntax error; token: "-", near: "[-1"'],
  ["c[01] = :n", 'Syntax error; token: "1", near: "01]"'],
  ["c.between = :n", 'Syntax error; token: "between", near: ".between ="'],
  ["_c = :n", 'Syntax error; token: "_", near: "_c"'],
  ["c = :n and d", 'Syntax error; token: "<EOF>", near: "d"'],
  ["(c and d = :n)", 'Syntax error; token: "and", near: "c and d"'],
  ["(c = :n) > :n", 'Syntax error; token: ">", near: ") > :n"'],
  ["(c).d = :n", 'Syntax error; token: ".", near: ").d"'],
  ["size(c).d = :n", 'Syntax error; token: ".", near: ").d"'],
  ["c in ()", 'Syntax error; token: ")", near: "()"'],
  ["\u{1f308} = :n", 'Syntax error; token: "\u{1f308}", near: "\u{1f308} ="'],
  ["((c = :n))", "The expression has redundant parentheses;"],
  ["((c)) = :n and", "The expression has redundant parentheses;"],
  ["status = :n and ((c = :n))", "The expression has redundant parentheses;"],
  ["(".repeat(4000), "The expression has redundant parentheses;"],
  ["c = :n or Status = :s", "Attribute name is a reserved keyword; reserved keyword: Status"],
  ["length(c) > status", "Invalid function name; function: length"],
  ["Size(c) > :n", "Invalid function name; function: Size"],
  [
    "list_append(c, d) = :l",
    "The function is not allowed in a condition expression; function: list_append",
  ],
  ["size(c)", `${misuse}size`],
  ["not contains(c, :s) = :yes", `${misuse}contains`],
  ["c in (d, attribute_exists(e))", `${misuse}attribute_exists`],
  ["c[2147483648] = :n", "List index is not within the allowable range; index: [2147483648]"],
  [
    `${many(33, "c", ".")} = :n`,
    "The document path has too many nesting levels; nesting levels: 33",
  ],
  [
    "#none.#a = :none",
    "An expression attribute name used in the document path is not defined; attribute name: #none",
  ],
  [
    ":none = #none",
    "An expression attribute value used in expression is not defined; attribute value: :none",
  ],
  ["attribute_exists(c, d)", `${operandCount}attribute_exists, number of operands: 2`],
  ["contains(c)", `${operandCount}contains, number of operands: 1`],
  [
    "attribute_exists(:s)",
    "Operator or function requires a document path; operator or function: attribute_exists",
  ],
  [
    "attribute_type(c, :s)",
    "Invalid attribute type name found; type: text, valid types: {B,NULL,SS,BOOL,L,BS,N,NS,S,M}",
  ],
  ["attribute_type(c, :n)", `${operandType}attribute_type, operand type: N`],
  ["begins_with(c, :l)", `${operandType}begins_with, operand type: L`],
  ["begins_with(size(c), :s)", `${operandType}begins_with, operand type: N`],
  ["size(:yes) > :n", `${operandType}size, operand type: BOOL`],
  ["c < :ss", `${operandType}<, operand type: SS`],
  ["c between :null and :n", `${operandType}BETWEEN, operand type: NULL`],
  ["#a.c[1] = a.c[1]", `${distinct}operator: =, first operand: [a, c, [1]]`],
  ["c in (:n, c)", `${distinct}operator: IN, first operand: [c]`],
  [
    "c between :m and :n",
    "The BETWEEN operator requires upper bound to be greater than or equal to lower bound; lower bound operand: AttributeValue: {N:9}, upper bound operand: AttributeValue: {N:1}",
  ],
  [
    "c between :n and :s",
    "The BETWEEN operator requires same data type for lower and upper bounds; lower bound operand: AttributeValue: {N:1}, upper bound operand: AttributeValue: {S:text}",
  ],
  [
    `c in (${many(101, ":n", ",")})`,
    "The IN operator is provided with too many operands; number of operands: 101",
  ],
  [many(151, "c = :n", " or "), "The expression contains too many operators; operator count: 301"],
  [
    `${"not ".repeat(300)} c = :n`,
    "The expression contains too many operators; operator count: 301",
  ],
  [
    `c = :n${" ".repeat(4096)}`,
    "Expression size has exceeded the maximum allowed size; expression size: 4102",
  ],
  ["c = c and d = :none", `${distinct}operator: =, first operand: [c]`],
  [
    "d = :none and c = c",
    "An expression attribute value used in expression is not defined; attribute value: :none",
  ],
];

for (const [text, message] of refusedConditions) {
  test(`a condition is rejected: ${text.slice(0, 60)}: ${message.slice(0, 90)}`, (t) => {
    for (const parameter of ["ConditionExpression", "FilterExpression"] as const) {
      t.is(messageOf(request({ [parameter]: text })), `Invalid ${parameter}: ${message}`);
    }
  });
}

const readConditions = [
  "#a = :n and (b[0].c > :n or not contains(d, :ss)) and size(e) between :n and :m",
  "(c) = (:n)",
  "(size(c)) > :n",
  "((c) = :n)",
  "((c = :n) and d = :n) or e = :n",
  "attribute_type(c, :t) and begins_with(c, :s)",
  "size = :n".replace("size", "begins_with"),
  "c\n=\t:n",
  "c . d [ 1 ] = :n",
  ":n = :n",
  many(150, "c = :n", " and "),
  `${many(32, "c", ".")} = :n`,
  `c in (${many(100, ":n", ",")})`,
];

for (const text of readConditions) {
  test(`a condition is parsed: ${text.slice(0, 80)}`, (t) => {
    t.is(messageOf(request({ ConditionExpression: text })), "read");
  });
}

test("NOT binds tighter than AND, and AND tighter than OR", (t) => {
  const { filter } = readExpressions(
    request({ FilterExpression: "not a = :n and b = :n or c = :n or d = :n" }),
  );
  const is = (name: string) => ({
    kind: "compare",
    comparator: "=",
    left: { kind: "path", path: [name] },
    right: { kind: "value", value: { N: "1" } },
  });
  t.deepEqual(filter, {
    kind: "or",
    conditions: [
      { kind: "and", conditions: [{ kind: "not", condition: is("a") }, is("b")] },
      is("c"),
      is("d"),
    ],
  } as unknown as typeof filter);
});

const apart = "must remove or rewrite one of these paths; path one: ";

const refusedUpdates: readonly (readonly [text: string, message: string])[] = [
  ["change c = :n", 'Syntax error; token: "change", near: "change c"'],
  ["set c :n", 'Syntax error; token: ":n", near: "c :n"'],
  ["set c = :n,", 'Syntax error; token: "<EOF>", near: ","'],
  ["set (c) = :n", 'Syntax error; token: "(", near: "set (c"'],
  ["set c = :n + :n + :n", 'Syntax error; token: "+", near: ":n + :n"'],
  ["set c = (:n + :n) + :n", 'Syntax error; token: "+", near: ") + :n"'],
  ["set c = :n * :n", 'Syntax error; token: "*", near: ":n * :n"'],
  ["add c d", 'Syntax error; token: "d", near: "c d"'],
  ["remove c = :n", 'Syntax error; token: "=", near: "c = :n"'],
  ["set c = ((:n))", "The expression has redundant parentheses;"],
  ["set c = :none set name = :n", "Attribute name is a reserved keyword; reserved keyword: name"],
  ["set c = max(d, :n) set d = :n", "Invalid function name; function: max"],
  ["set c = size(d)", "The function is not allowed in an update expression; function: size"],
  ["set c = list_append(d, list_append(e, :l))", `${misuse}list_append`],
  [
    "set c = :n remove d set e = :n",
    'The "SET" section can only be used once in an update expression;',
  ],
  [
    "set c = :none, #none = :n",
    "An expression attribute name used in the document path is not defined; attribute name: #none",
  ],
  [
    "set c = :none",
    "An expression attribute value used in expression is not defined; attribute value: :none",
  ],
  [
    "set c.d = :n remove c",
    `Two document paths overlap with each other; ${apart}[c, d], path two: [c]`,
  ],
  [
    "set #a = :n, a.c[1] = :n",
    `Two document paths overlap with each other; ${apart}[a], path two: [a, c, [1]]`,
  ],
  [
    "set c.d = :n, c[1] = :n",
    `Two document paths conflict with each other; ${apart}[c, d], path two: [c, [1]]`,
  ],
  ["set c = if_not_exists(d)", `${operandCount}if_not_exists, number of operands: 1`],
  [
    "set c = if_not_exists(:n, :n)",
    "Operator or function requires a document path; operator or function: if_not_exists",
  ],
  ["set c = if_not_exists(d, d)", `${distinct}operator: if_not_exists, first operand: [d]`],
  ["set c = list_append(d, :n)", `${operandType}list_append, operand type: N`],
  ["set c = d - :s", `${operandType}-, operand type: S`],
  [
    "set c = d - :s add e :l",
    "Incorrect operand type for operator or function; operator: ADD, operand type: LIST, typeSet: ALLOWED_FOR_ADD_OPERAND",
  ],
  [`remove ${"c".repeat(4090)}`, "Expression size has exceeded the maximum allowed size;"],
  [
    "delete c :n",
    "Incorrect operand type for operator or function; operator: DELETE, operand type: NUMBER, typeSet: ALLOWED_FOR_DELETE_OPERAND",
  ],
];

for (const [text, message] of refusedUpdates) {
  test(`an update is rejected: ${text}: ${message.slice(0, 90)}`, (t) => {
    t.is(messageOf(request({ UpdateExpression: text })), `Invalid UpdateExpression: ${message}`);
  });
}

test("an update with all four sections is parsed", (t) => {
  const { update } = readExpressions(
    request({
      UpdateExpression:
        "SET #a = (if_not_exists(c, :n) + :n), d[1].e = list_append(:l, d) remove f ADD g :n DELETE h :ss",
    }),
  );
  t.deepEqual(update, [
    {
      kind: "set",
      path: ["a"],
      value: {
        kind: "+",
        left: {
          kind: "if_not_exists",
          path: ["c"],
          otherwise: { kind: "value", value: { N: "1" } },
        },
        right: { kind: "value", value: { N: "1" } },
      },
    },
    {
      kind: "set",
      path: ["d", 1, "e"],
      value: {
        kind: "list_append",
        left: { kind: "value", value: { L: [] } },
        right: { kind: "path", path: ["d"] },
      },
    },
    { kind: "remove", path: ["f"] },
    { kind: "add", path: ["g"], value: { N: "1" } },
    { kind: "delete", path: ["h"], value: { SS: ["a"] } },
  ]);
});

const refusedProjections: readonly (readonly [text: string, message: string])[] = [
  ["!!!", 'Syntax error; token: "!", near: "!!"'],
  ["c,,d", 'Syntax error; token: ",", near: ",,d"'],
  ["size(c)", 'Syntax error; token: "(", near: "size(c"'],
  ["c.name", "Attribute name is a reserved keyword; reserved keyword: name"],
  ["c, d.e, d", `Two document paths overlap with each other; ${apart}[d, e], path two: [d]`],
  [
    "c[0].d, c[0][1]",
    `Two document paths conflict with each other; ${apart}[c, [0], d], path two: [c, [0], [1]]`,
  ],
];

for (const [text, message] of refusedProjections) {
  test(`a projection is rejected: ${text}: ${message.slice(0, 90)}`, (t) => {
    const asked = request({ ProjectionExpression: text });
    t.is(messageOf(asked), `Invalid ProjectionExpression: ${message}`);
  });
}

test("a projection keeps the values at its paths and compacts lists", (t) => {
  const item: Document = {
    a: { S: "x" },
    l: { L: [{ N: "0" }, { M: { b: { N: "1" }, c: { N: "2" } } }, { N: "3" }] },
    m: { M: { b: { S: "y" }, c: { S: "z" } } },
  };
  const keeps = (text: string, kept: Document) => {
    const { projection } = readExpressions({ ProjectionExpression: text });
    t.deepEqual(projectDocument(item, projection!), kept);
  };
  keeps("l[2], l[1].c, l[9]", { l: { L: [{ M: { c: { N: "2" } } }, { N: "3" }] } });
  keeps("m.b, a, never", { m: { M: { b: { S: "y" } } }, a: { S: "x" } });
  keeps("m.never, a.b, l.b, m2[0]", {});
});

const refusedDefinitions: readonly (readonly [ExpressionParameters, string])[] = [
  [{ ExpressionAttributeNames: {} }, "ExpressionAttributeNames must not be empty"],
  [{ ExpressionAttributeValues: {} }, "ExpressionAttributeValues must not be empty"],
  [
    { ExpressionAttributeNames: { "#a-b": "c" } },
    'ExpressionAttributeNames contains invalid key: Syntax error; key: "#a-b"',
  ],
  [
    { ExpressionAttributeNames: { "#a": "" } },
    "ExpressionAttributeNames contains invalid value: Empty attribute name for key #a",
  ],
  [
    { ExpressionAttributeValues: { __proto__: null, v: { S: "x" } } },
    'ExpressionAttributeValues contains invalid key: Syntax error; key: "v"',
  ],
  [
    { ExpressionAttributeValues: { ":v": { N: "x" } } },
    "ExpressionAttributeValues contains invalid value: The parameter cannot be converted to a numeric value: x for key :v",
  ],
  [
    {
      ExpressionAttributeNames: { "#a": "a", "#b": "b" },
      ConditionExpression: "attribute_exists(#a)",
    },
    "Value provided in ExpressionAttributeNames unused in expressions: keys: {#b}",
  ],
  [
    {
      ExpressionAttributeValues: { ":a": { S: "" }, ":b": { S: "" }, ":c": { S: "" } },
      UpdateExpression: "SET c = :b",
    },
    "Value provided in ExpressionAttributeValues unused in expressions: keys: {:a, :c}",
  ],
];

for (const [asked, message] of refusedDefinitions) {
  test(`a request is rejected: ${message}`, (t) => t.is(messageOf(asked), message));
}

const words = fc.constantFrom(
  ..."c d.e #a :n :s :l size( contains( if_not_exists( list_append( ( ) , = <> < + - and or not between in set add remove delete [ 0 ] . ".split(
    " ",
  ),
);

testProp(
  "whatever words follow one another, they are read or refused by a sentence",
  [fc.array(words, { maxLength: 25 })],
  (t, written) => {
    const text = written.join(" ");
    for (const parameter of ["FilterExpression", "UpdateExpression", "ProjectionExpression"]) {
      t.regex(
        messageOf(request({ [parameter]: text })),
        /^(read$|Invalid \w+: |Value provided in )/,
      );
    }
  },
);
