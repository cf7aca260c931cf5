/** The base styles of all SVG pictures. Time charts add `viewer-style.ts`. */

const ballotColors = ["b0", "b1", "b2", "b3", "b4", "b5"];

export const chartStyle = `
svg{display:block;width:100%;min-width:720px;height:auto;font:11px/1.2 var(--sans);fill:var(--ink);overflow:visible}
svg.sheet,svg.key{min-width:0;width:auto}svg.sheet{position:absolute;width:0;height:0}
svg text{paint-order:stroke}
.grid{stroke:var(--grid);fill:none}.tick{fill:var(--soft);font-variant-numeric:tabular-nums}.remark{fill:var(--soft);font-style:italic}
.ballot{--ballot:var(--faint)}${ballotColors.map((name) => `.ballot.${name}{--ballot:var(--${name})}`).join("")}
.line.p50{fill:none;stroke:var(--ink);stroke-width:1.7}.ring{fill:none;stroke:var(--failed);stroke-width:2.4}
`;
