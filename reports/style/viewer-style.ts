/** The styles of a chart's SVG. Together with the theme, they suffice for a standalone file. */
export const viewerStyle = `
svg.chart{--black:#000;min-width:0;font:12px system-ui,-apple-system,"Segoe UI",Roboto,Arial,sans-serif;font-variant-numeric:tabular-nums;fill:var(--soft)}
.chart .halo{fill:var(--ink);stroke:var(--paper);stroke-width:3;stroke-linejoin:round;paint-order:stroke}.chart .name{font-weight:600}.chart .name,.chart .side{fill:var(--ink)}.chart .annotation,.chart .emphasis{font-weight:600}.chart .emphasis{fill:var(--unknown-ink)}
.chart .grid{stroke:var(--hair);fill:none}.chart .rule{stroke:var(--faint);fill:none}
.chart .annotation,.chart .inside,.chart .interval,.chart .shade,.as-area{fill:currentColor}.chart .inside,.hatch,.as-step{pointer-events:none}
.chart .shade{fill-opacity:.2}.hatch{fill:url(#diagonal) none;opacity:.3}.paper-ink{fill:var(--paper)}
.as-step,.as-line,.as-limit,.as-points,.chart .span,.chart .moment{fill:none;stroke:currentColor;stroke-width:1.5;stroke-linejoin:round}
.as-limit{stroke-dasharray:5 3}.chart .moment{stroke-dasharray:3 2}
.as-points{stroke-width:5;stroke-linecap:round;opacity:.9}.as-points.is-failure{stroke-width:1.5}
.chart .interval[data-selected]{stroke:var(--ink);stroke-width:2}.as-points[data-selected]{stroke:var(--ink);stroke-width:9;opacity:1}
`;

/** The styles of the figure around a chart. */
export const viewerPageStyle = `
.viewer{min-width:0}.lead .viewer{margin-top:4px}.canvas{position:relative;touch-action:pan-y;user-select:none;-webkit-user-select:none}.canvas[tabindex]{cursor:crosshair}.canvas [data-op]{cursor:pointer}
.canvas .narrow{display:none;max-width:480px}@media (max-width:700px){.canvas .narrow{display:block}.canvas:has(.narrow)>svg{display:none}}
.time-cursor,.time-brush{position:absolute;pointer-events:none;background:var(--ink)}.time-brush{opacity:.14}
.tools{display:flex;flex-wrap:wrap;gap:2px;align-items:center;font-size:12px;color:var(--soft)}.tools span{flex:1;min-width:0;padding-left:6px;overflow:hidden;white-space:nowrap;text-overflow:ellipsis}
.tools button{min-width:28px;padding:5px 6px;font-size:12px;font-weight:400;color:var(--soft);border-color:transparent}.tools button:hover{color:var(--ink);border-color:var(--faint)}
@media (max-width:700px){.tools span{visibility:hidden}}@media print{.tools,.time-cursor{display:none}}
`;
