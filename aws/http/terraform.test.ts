import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import test from "ava";
import { findTerraformPlugins } from "../../scripts/requirements.js";
import { serveApi } from "./serve-api.ts";
import { openServedRegion } from "./served-region.ts";

/** The provider also asks KMS about an encrypted table, so that endpoint is local too. */
const configure = (endpoint: string, isChanged: boolean): string => `
provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "any"
  secret_key                  = "any"
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_region_validation      = true
  skip_requesting_account_id  = true
  endpoints {
    dynamodb = "${endpoint}"
    kms      = "${endpoint}"
  }
}

resource "aws_dynamodb_table" "counters" {
  name           = "counters"
  hash_key       = "id"
  billing_mode   = "${isChanged ? "PAY_PER_REQUEST" : "PROVISIONED"}"
  read_capacity  = ${isChanged ? null : 5}
  write_capacity = ${isChanged ? null : 5}
  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_dynamodb_table" "orders" {
  name                        = "orders"
  billing_mode                = "PAY_PER_REQUEST"
  hash_key                    = "customer"
  range_key                   = "id"
  table_class                 = "${isChanged ? "STANDARD" : "STANDARD_INFREQUENT_ACCESS"}"
  deletion_protection_enabled = ${!isChanged}
  stream_enabled              = true
  stream_view_type            = "${isChanged ? "NEW_IMAGE" : "NEW_AND_OLD_IMAGES"}"
  tags                        = { ${isChanged ? "owner" : "team"} = "shop" }
  dynamic "attribute" {
    for_each = ["customer", "id", "date", "status", "${isChanged ? "city" : "product"}"]
    content {
      name = attribute.value
      type = "S"
    }
  }
  local_secondary_index {
    name            = "by-date"
    range_key       = "date"
    projection_type = "KEYS_ONLY"
  }
  dynamic "global_secondary_index" {
    for_each = ["status", "${isChanged ? "city" : "product"}"]
    content {
      name               = "by-\${global_secondary_index.value}"
      hash_key           = global_secondary_index.value
      projection_type    = "INCLUDE"
      non_key_attributes = ["total"]
    }
  }
  ttl {
    enabled        = true
    attribute_name = "expires"
  }
  point_in_time_recovery {
    enabled                 = true
    recovery_period_in_days = ${isChanged ? 7 : 35}
  }
  server_side_encryption {
    enabled = true
  }
  on_demand_throughput {
    max_read_request_units  = 1000
    max_write_request_units = ${isChanged ? 200 : 100}
  }
}
`;

test("[needs terraform] Terraform applies, plans without a diff, changes and destroys tables", async (t) => {
  t.timeout(600_000);
  const region = await openServedRegion({
    seed: 1,
    startTime: Date.now(),
    tables: [],
    faults: [],
    delaysResponses: false,
    calm: true,
  });
  const server = await serveApi(
    { ...region, onError: (error) => t.fail(String(error)) },
    0,
    "127.0.0.1",
  );
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const cwd = mkdtempSync(join(tmpdir(), "quorate-terraform-"));
  t.teardown(() => {
    server.close();
    rmSync(cwd, { recursive: true });
  });
  const env = {
    PATH: process.env.PATH,
    HOME: cwd,
    CHECKPOINT_DISABLE: "1",
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_ENDPOINT_URL: endpoint,
  };
  const terraform = (...args: string[]) =>
    promisify(execFile)("terraform", [...args, "-no-color", "-input=false"], { cwd, env });
  const listTables = async () => (await region.call("ListTables", {})).body;

  for (const isChanged of [false, true]) {
    writeFileSync(join(cwd, "main.tf"), configure(endpoint, isChanged));
    if (!isChanged) await terraform("init", `-plugin-dir=${findTerraformPlugins()}`);
    await terraform("apply", "-auto-approve");
    t.deepEqual(await listTables(), { TableNames: ["counters", "orders"] });
    t.regex((await terraform("plan")).stdout, /No changes\./);
  }
  await terraform("destroy", "-auto-approve");
  t.deepEqual(await listTables(), { TableNames: [] });
});
