/**
 * Usage: node scripts/write-aws-entries.js
 *
 * Writes dist/entries/, the entry points of `quorate/aws` and `quorate/aws/register`. Under Jest,
 * they load the simulator with Node's own loader, outside the sandbox. Every way of importing the
 * package therefore shares one state, and the simulator patches the real Node.js modules.
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { root } from "./paths.js";

// Importing the entry point would load the whole simulator.
const { metafile } = await build({
  entryPoints: [fileURLToPath(new URL("api/aws.ts", root))],
  format: "esm",
  metafile: true,
  write: false,
});
const names = Object.values(metafile.outputs).flatMap(({ exports }) => exports);

const files = {
  "loader.cjs": `// Jest replaces \`require\`, \`process\` and \`node:module\` inside its sandbox.
const outside = require("node:vm").runInThisContext("globalThis");
exports.isSandboxed = outside.Object !== Object;
exports.load = (path) => {
  const load = outside.process.getBuiltinModule("node:module").createRequire(__filename);
  load("../aws/clock/realm.js").setTestRealm(globalThis);
  return load(path);
};
`,
  "aws.cjs": `const api = require("./loader.cjs").load("../api/aws.js");
${names.map((name) => `exports.${name} = api.${name};\n`).join("")}`,
  "aws.js": `import * as imported from "../api/aws.js";
import loader from "./loader.cjs";
export const { ${names.join(", ")} } = loader.isSandboxed ? loader.load("../api/aws.js") : imported;
`,
  "register.cjs": 'require("./loader.cjs").load("../aws/clock/register.js").register();\n',
  "register.js": `import * as imported from "../aws/clock/register.js";
import loader from "./loader.cjs";
(loader.isSandboxed ? loader.load("../aws/clock/register.js") : imported).register();
`,
  "aws.d.ts": 'export * from "../api/aws.js";\n',
  "aws.d.cts": 'export * from "../api/aws.js";\n',
  "register.d.ts": "export {};\n",
  "register.d.cts": "export {};\n",
};

const folder = new URL("dist/entries/", root);
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(new URL(name, folder), text);
