/** Server-side encryption is stored and reported as a setting. KMS is not simulated. */

import type { Account } from "../account.ts";
import { invalidValue } from "../api-error.ts";
import type { ApiRequest } from "../shapes/requests.ts";
import type { Table } from "./table.ts";

export function parseEncryption({
  Enabled = false,
  SSEType,
  KMSMasterKeyId,
}: NonNullable<ApiRequest<"CreateTable">["SSESpecification"]>): Pick<Table, "isOwnKey" | "kmsKey"> {
  if (Enabled && SSEType === "AES256") throw invalidValue("SSEType AES256 is not supported");
  return { isOwnKey: Enabled, kmsKey: Enabled ? KMSMasterKeyId : undefined };
}

export function describeEncryption({ isOwnKey, kmsKey }: Table, { id, region }: Account): object {
  if (!isOwnKey) return {};
  const key = kmsKey ?? "alias/aws/dynamodb";
  const resource = key.startsWith("alias/") ? key : `key/${key}`;
  const KMSMasterKeyArn = key.startsWith("arn:") ? key : `arn:aws:kms:${region}:${id}:${resource}`;
  return { SSEDescription: { Status: "ENABLED", SSEType: "KMS", KMSMasterKeyArn } };
}
