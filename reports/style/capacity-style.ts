/** The style sheet for metric bars. */

export const capacityStyle = `
.metric-bars{table-layout:fixed;margin-top:8px;font-size:15px;line-height:1.25;--value:6.4em}.metric-bars.dense{font-size:13px}
.metric-bars th{white-space:normal;overflow-wrap:anywhere;color:var(--ink);padding:2px 16px 2px 0}.metric-bars tr>:first-child{width:38%;padding-left:10px}.metric-bars tr:has(>:nth-child(4))>:first-child{width:31%}
.metric-bars thead th{font-size:14px;padding-bottom:6px;border-bottom-color:var(--faint)}.metric-bars thead th:first-child{color:var(--soft);font-weight:400}
.metric-bars tbody th{font-weight:400;vertical-align:middle}.metric-bars td{height:var(--row);padding:0 12px 0 0;vertical-align:middle}
.metric-bars .emphasized{background:var(--raised)}.metric-bars .emphasized th{font-weight:650;box-shadow:inset 3px 0 var(--ink)}
.case-tag{display:inline-block;font-size:12px;font-weight:400;color:var(--soft);border:1px solid var(--faint);border-radius:3px;padding:0 5px;white-space:nowrap}
.bar-line{display:flex;align-items:center;white-space:nowrap}.bar-line b{font-weight:400}.bar-line i+b{margin-left:8px}.emphasized .bar-line b,.metric-bars:not(:has(thead)) b{font-weight:650}
.bar-line i{flex:none;width:calc((100% - var(--value))*var(--length));min-width:2px;height:calc(var(--row)*.56);background:var(--ok-fill)}
.emphasized .bar-line .amount{background:var(--ok)}.metric-bars .bar-line.harmful .amount,.bar-line .shortfall{background:var(--tone,var(--unknown))}.bar-line.harmful b{color:var(--tone,var(--unknown-ink))}
.bar-line .clipped{mask:linear-gradient(105deg,#000 84%,#0000 0 87%,#000 0 90%,#0000 0 93%,#000 0)}
.bar-line .absent{color:var(--soft);font-size:12px;font-style:italic}.bar-line .check-answer{color:var(--tone);background:var(--tone-tint);border:1px solid var(--tone);border-radius:3px;padding:1px 12px;font-weight:650}
.bar-heading{display:none;font-size:12px;color:var(--soft)}
@media (max-width:700px){.metric-bars,.metric-bars :is(tbody,tr,th,td),.bar-heading{display:block}.metric-bars thead{display:none}.metric-bars tr{padding:6px 0;border-bottom:1px solid var(--hair);--row:28px}.metric-bars tr>:is(th,td):nth-child(n){width:auto!important;height:auto;border:0;padding:2px 8px;box-shadow:none}}
`;
