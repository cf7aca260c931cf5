import { compile } from "./scripts/compile.js";
import { sourceFolders } from "./scripts/paths.js";

await compile();

export default {
  files: [`{${sourceFolders}}/**/*.test.ts`],
  extensions: { js: true, ts: "commonjs" },
  require: ["./scripts/ava-setup.js"],
  timeout: "15m",
};
