/** A table's ARN is accepted wherever its name is. */

import type { Account } from "./account.ts";
import { ApiError } from "./api-error.ts";

const tableArn = /^arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:(\d{12}):table\/([a-zA-Z0-9_.-]{3,255})$/;

export const isTableArn = (value: unknown): value is string =>
  typeof value === "string" && tableArn.test(value);

/** The ARN's Region is ignored, because clients of every Region reach the same tables. */
export function resolveTableName(account: Account, nameOrArn: string): string {
  const [, owner, name] = tableArn.exec(nameOrArn) ?? [];
  if (name === undefined) return nameOrArn;
  if (owner === account.id) return name;
  throw new ApiError(
    "AccessDeniedException",
    `User: arn:aws:iam::${account.id}:user/caller is not authorized to access resource: ${nameOrArn}`,
  );
}
