import { runInThisContext } from "node:vm";
import test from "ava";
import { rewriteBundle } from "./rewrite-bundle.js";

test("only dynamic imports are rewritten", (t) => {
  t.is(
    rewriteBundle('f({...import(a),b:import(import(c))},"import(d)")'),
    'f({...__importModule(a),b:__importModule(__importModule(c))},"import(d)")',
  );
});

test("methods named import, regular expressions and the text of templates are unchanged", (t) => {
  const unchanged = "a.import(b),a?.import(b),({import(c){}}),/import(a)/,`import(c)`";
  t.is(rewriteBundle(unchanged), unchanged);
});

test("escaping keeps the meaning of regular expressions and templates", (t) => {
  const code = rewriteBundle('[/^[µ😀]$/u.test("😀"), (parts => parts[0])`·`]');
  t.regex(code, /^[ -~]+$/);
  t.deepEqual(runInThisContext(code), [true, "·"]);
  t.throws(() => rewriteBundle("String.raw`µ`"), { message: /escaping would change/ });
});
