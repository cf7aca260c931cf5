// The pool's worker when the program runs from its sources. Worker threads do not inherit the main
// thread's TypeScript loader. This file is not part of the package.
import { compile } from "../scripts/compile.js";
import { importCompiled } from "../scripts/import-compiled.js";

await compile();
const { default: judgeUnit } = await importCompiled("./worker.ts", import.meta.url);

export default judgeUnit;
