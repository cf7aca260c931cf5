import type { DisplayedSetting } from "../../parts/settings/setting.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { admissionSettings } from "./admission/settings.ts";
import { scalingSettings } from "./auto-scaling/settings.ts";
import { bugs } from "./bugs.ts";
import { type Config, settings } from "./config.ts";
import { splitSettings } from "./control-plane/split-settings.ts";
import { globalTableSettings } from "./global-tables/settings.ts";
import { indexSettings } from "./index-propagation/settings.ts";
import { streamSettings } from "./streams/settings.ts";
import { expirySettings } from "./time-to-live/settings.ts";

export const { shown: listDynamoDbSettings, changed: parseDynamoDbSettings } = settingTexts<Config>(
  settings,
  bugs,
);

const tableSettingNames = new Set(
  Object.keys({
    ...splitSettings,
    ...admissionSettings,
    ...scalingSettings,
    ...streamSettings,
    ...indexSettings,
    ...globalTableSettings,
    ...expirySettings,
  }),
);

const unusedReason =
  "this system is a single partition without tables, so it has no limits such as partitionWriteLimit and no " +
  "splits, indexes, streams or TTL";

/**
 * Lists the settings for the single-partition system, with the table-related ones marked as unused.
 */
export const listSinglePartitionSettings = (config: Config): DisplayedSetting[] =>
  listDynamoDbSettings(config).map((setting) =>
    tableSettingNames.has(setting.name) ? { ...setting, unused: unusedReason } : setting,
  );
