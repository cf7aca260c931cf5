/**
 * Usage: node scripts/write-commonjs-entries.js
 *
 * Writes dist/commonjs/, the entry points of `quorate/aws` for module loaders other than Node's,
 * such as Jest's. They load the ES modules with Node's own loader, outside any sandbox, so every
 * way of importing the package shares one state.
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { root } from "./paths.js";

const names = Object.keys(await import(new URL("dist/api/aws.js", root).href));

const files = {
  "load.cjs": `// Jest replaces \`require\`, \`process\` and \`node:module\` inside its sandbox.
const realProcess = require("node:vm").runInThisContext("process");
const load = realProcess.getBuiltinModule("node:module").createRequire(__filename);
load("../aws/clock/realm.js").setTestRealm(globalThis);
module.exports = load;
`,
  "aws.cjs": `const api = require("./load.cjs")("../api/aws.js");
${names.map((name) => `exports.${name} = api.${name};\n`).join("")}`,
  "aws.d.cts": 'export * from "../api/aws.js";\n',
  "register.cjs": 'require("./load.cjs")("../aws/clock/register.js").register();\n',
  "register.d.cts": "export {};\n",
};

const folder = new URL("dist/commonjs/", root);
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(new URL(name, folder), text);
