/**
 * `--system` runs a scenario on another database. The result is named `SCENARIO@SYSTEM[:LEVEL]`, so
 * stored runs, sweep workers and shrunk scenarios find it again by its name alone.
 */

import { Option } from "commander";

export const systemOption = (): Option =>
  new Option(
    "--system <name>",
    "run on another database, such as cassandra, postgres or mongodb:w:1",
  );
