/**
 * The entry point `quorate/aws/register`: captures the AWS SDK's DynamoDB clients, and installs the
 * virtual clock and randomness. It must load before the application's modules.
 */

import { register } from "../aws/clock/register.ts";

register();
