/** Converts links into a report. The script of a report imports this file, so it has no imports. */

/** The timeline replaced the panels of latency and of messages. */
export const convertPanelId = (id: string): string =>
  id.replace(/^(case-\d+)-(?:latency|messages)$/, "$1-timeline");
