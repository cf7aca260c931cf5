/** The width of a page's content, in pixels. */
export const chartWidth = 1120;
