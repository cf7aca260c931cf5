/** Parses transaction schedules in textbook notation, such as "r1(x) w2(x=12) c2 c1". */

import { type Duration, minutes, ms } from "../../../kernel/time.ts";
import { parseDuration } from "../../../parts/text/duration-text.ts";
import type { SqlRequest } from "../messages.ts";

type RequestWithoutIds<Request> = Request extends unknown
  ? Omit<Request, "request" | "transaction">
  : never;

export interface StatementStep {
  readonly text: string;
  readonly transaction: number;
  /** The equivalent SQL, for a table `t (k PRIMARY KEY, v)`. */
  readonly sql: string;
  readonly request: RequestWithoutIds<SqlRequest>;
}

export type Step = StatementStep | { readonly text: string; readonly pause: Duration };

const keyPattern = "[a-zA-Z]\\w*";
/** Nine digits keep sums exact. */
const valuePattern = "-?\\d{1,9}";

const usageByVerb: Readonly<Record<string, string>> = {
  r: "r1(x) or r1(all)",
  f: "f1(x) or f1(all)",
  w: "w1(x=5), w1(x+5), w1(x-5) or w1(all+5)",
  i: "i1(z=5)",
  d: "d1(x), d1(all) or, by value, d1(20)",
  c: "c1",
  a: "a1",
};

/** @throws RangeError if a step is malformed or follows the end of its transaction */
export function parseSchedule(schedule: string): readonly Step[] {
  const texts = schedule.split(/\s+/).filter((text) => text !== "");
  const endingSteps = new Map<number, string>();
  const steps = texts.map((text, index) => {
    const reject = (problem: string): never => {
      throw new RangeError(`invalid step ${index + 1}, "${text}": ${problem}`);
    };
    if (text.startsWith("+")) {
      const pause = /^\+\d+$/.test(text) ? ms(Number(text)) : parseDuration(text.slice(1));
      if (pause !== undefined && pause <= minutes(60)) return { text, pause };
      return reject("expected a pause of at most one hour, such as +300ms or +51s");
    }
    const step = parseStatement(text) ?? reject(describeForms(text));
    const end = endingSteps.get(step.transaction);
    if (end !== undefined) reject(`transaction ${step.transaction} has already ended with ${end}`);
    if (step.request.kind === "commit" || step.request.kind === "abort") {
      endingSteps.set(step.transaction, text);
    }
    return step;
  });
  if (steps.some((step) => "request" in step)) return steps;
  throw new RangeError(
    'the schedule has no statements: expected steps such as "r1(x) w2(x=5) c2 c1"',
  );
}

function describeForms(text: string): string {
  const form = usageByVerb[text[0]!.toLowerCase()];
  return form === undefined
    ? "expected r (read), f (read for update), w (update), i (insert), d (delete), c (commit) or a (abort), as in r1(x)"
    : `expected ${form}`;
}

function parseStatement(text: string): StatementStep | undefined {
  const [, verb, number, argument] = /^([a-z])(\d{1,6})(?:\((.+)\))?$/.exec(text) ?? [];
  if (verb === undefined) return undefined;
  const statement = argument === undefined ? parseEnd(verb) : parseRowStatement(verb, argument);
  return statement && { text, transaction: Number(number), ...statement };
}

type Statement = Pick<StatementStep, "sql" | "request">;

function parseEnd(verb: string): Statement | undefined {
  if (verb === "c") return { sql: "COMMIT", request: { kind: "commit", key: "" } };
  return verb === "a" ? { sql: "ROLLBACK", request: { kind: "abort", key: "" } } : undefined;
}

function parseRowStatement(verb: string, argument: string): Statement | undefined {
  if (verb === "d" && new RegExp(`^${valuePattern}$`).test(argument)) {
    const equals = Number(argument);
    const sql = `DELETE FROM t WHERE v = ${equals}`;
    return { sql, request: { kind: "change-where", key: "", equals } };
  }
  const pattern = new RegExp(`^(${keyPattern})(?:([=+-])(${valuePattern}))?$`);
  const [, name, operator, digits] = pattern.exec(argument) ?? [];
  if (name === undefined) return undefined;
  const key = name === "all" ? "" : name;
  const where = key === "" ? "" : ` WHERE k = '${key}'`;
  if (operator === undefined) {
    if (verb === "d")
      return { sql: `DELETE FROM t${where}`, request: { kind: "change-where", key } };
    if (verb !== "r" && verb !== "f") return undefined;
    const consistency = verb === "f" ? "for-update" : "strong";
    return {
      sql: `SELECT k, v FROM t${where || " ORDER BY k"}${verb === "f" ? " FOR UPDATE" : ""}`,
      request:
        key === ""
          ? { kind: "scan", key, consistency, limit: undefined, startAfter: undefined }
          : { kind: "get", key, consistency },
    };
  }
  const value = Number(digits);
  if (verb === "i" && operator === "=" && key !== "") {
    return {
      sql: `INSERT INTO t VALUES ('${key}', ${value})`,
      request: { kind: "put", key, value, bytes: 0, condition: { kind: "absent" } },
    };
  }
  if (verb !== "w") return undefined;
  const change = operator === "=" ? { sets: value } : { adds: operator === "+" ? value : -value };
  return {
    sql: `UPDATE t SET v = ${operator === "=" ? "" : `v ${operator} `}${value}${where}`,
    request: { kind: "change-where", key, ...change },
  };
}

/**
 * Parses initial rows such as "x=10,y=20". "none" is an empty table.
 *
 * @throws RangeError if a row is malformed or a key is repeated
 */
export function parseRows(text: string): ReadonlyMap<string, number> {
  const rows = new Map<string, number>();
  for (const row of text === "none" ? [] : text.split(",")) {
    const [, key, value] = new RegExp(`^(${keyPattern})=(${valuePattern})$`).exec(row.trim()) ?? [];
    if (key === undefined) {
      throw new RangeError(`invalid row "${row}": expected rows such as x=10,y=20, or none`);
    }
    if (key === "all") throw new RangeError(`invalid row "${row}": "all" means every row`);
    if (rows.has(key)) throw new RangeError(`invalid row "${row}": ${key} is listed twice`);
    rows.set(key, Number(value));
  }
  return rows;
}
