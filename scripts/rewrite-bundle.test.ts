import { runInThisContext } from "node:vm";
import test from "ava";
import { rewriteBundle } from "./rewrite-bundle.js";

test("only dynamic imports and leading spreads with further properties are rewritten", (t) => {
  t.is(
    rewriteBundle("f({...import(a),b:{...c,...d}})"),
    "f({...{},...__importModule(a),b:{...{},...c,...d}})",
  );
  const unchanged = 'f({...a},{b,...a},"{...a,b} import(c)",({...rest})=>[...rest,1])';
  t.is(rewriteBundle(unchanged), unchanged);
});

test("methods named import, regular expressions and the text of templates are unchanged", (t) => {
  const unchanged = "a.import(b),a?.import(b),({import(c){}}),/{...a,b}/,`{...a,b} import(c)`";
  t.is(rewriteBundle(unchanged), unchanged);
  t.is(rewriteBundle("({...f(a,[b,c])})"), "({...f(a,[b,c])})");
});

test("a rewritten spread keeps its order of evaluation and a __proto__ key", (t) => {
  const code = `(a => JSON.stringify({ ...a, b: a.n++ }))(JSON.parse('{"__proto__":1,"n":1}'))`;
  t.is(runInThisContext(rewriteBundle(code)), '{"__proto__":1,"n":1,"b":1}');
});

test("escaping keeps the meaning of regular expressions and templates", (t) => {
  const code = rewriteBundle('[/^[µ😀]$/u.test("😀"), (parts => parts[0])`·`]');
  t.regex(code, /^[ -~]+$/);
  t.deepEqual(runInThisContext(code), [true, "·"]);
  t.throws(() => rewriteBundle("String.raw`µ`"), { message: /escaping would change/ });
});
