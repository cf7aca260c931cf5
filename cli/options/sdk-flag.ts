/** `--sdk`: short for the setting of clients that has every figure of one AWS SDK. */

import { Option } from "commander";

export interface SdkFlag {
  readonly sdk?: string;
}

export const sdkOption = (): Option =>
  new Option(
    "--sdk <name>",
    "whose retries clients of DynamoDB have: javascript (the default), java or botocore-1.43",
  );

/** As `--set` would have it. */
export const sdkSetting = ({ sdk }: SdkFlag): readonly string[] =>
  sdk === undefined ? [] : [`client.sdk=${sdk}`];
