@import gg.jte.Content
@import io.biplane.report.svg.Svg
@param String title
@param String suffix = ""
@param Content rules = @``
@param Content body
<%-- The frame and the style sheet of every page: light or dark as the reader's system is, narrow screens, paper.
     Where style sheets are blocked, the page is plain HTML on white.
     Colours have names, so that a dark page is another set of them; pictures are inverted, hues kept.
     A table in .wide says that it scrolls. A scroll timeline is active only while its box overflows, so that takes
     no script. Browsers without one show the hint on every narrow screen. --%>
<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><title>${title}${suffix}</title><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<style>
:root{--ink:#243b53;--pale:#5a7184;--ground:#fff;--rule:#d9e2ec;--raised:#f0f4f8;--good:#e3f9e5;--good-ink:#0b5a2a;
--bad:#ffe3ec;--bad-ink:#a30664;--doubt:#fff3c4;--doubt-ink:#7a3a00;--felt:#ffe8cc;--link:#0552b5}
body{margin:0;font:15px/1.45 Helvetica,Arial,sans-serif;color:var(--ink);background:var(--ground)}
main{max-width:1120px;margin:0 auto;padding:16px 20px 60px}
h1{font-size:26px;line-height:1.2;margin:4px 0 10px}
h2{font-size:20px;margin:28px 0 8px;border-bottom:1px solid var(--rule);padding-bottom:4px}
h3{font-size:16px;margin:16px 0 4px}
p,ul,dl{max-width:860px}a{color:var(--link)}dt{font-weight:bold;margin-top:8px}dd{margin:0 0 0 18px}
nav a{margin-right:16px;white-space:nowrap}nav{margin:10px 0;padding:6px 14px;border-radius:6px;background:var(--raised);display:flex;flex-wrap:wrap}
code{font:13px/1.4 ui-monospace,Menlo,Consolas,monospace;background:var(--raised);padding:1px 5px;border-radius:3px;
overflow-wrap:anywhere}
.wide,.chart{overflow-x:auto}svg{display:block;max-width:1120px}.chart svg{min-width:900px}
.lead svg{max-width:960px}.answer p,.answer ul{max-width:none;margin:6px 0}
.parts{display:flex;gap:1px;max-width:960px;height:14px}.parts span{min-width:2px}
.answer .legend{display:flex;flex-wrap:wrap;gap:0 18px;padding:0;list-style:none;font-size:14px}
.legend span{display:inline-block;width:10px;height:10px;margin-right:5px}
.wide::before{content:"Scroll sideways for all columns →";display:none;position:sticky;left:0;color:var(--pale);font-size:12px}
@media screen and (max-width:760px){.wide::before{display:block}}
@supports(animation-timeline:scroll()){@keyframes overflowing{from,to{height:18px}}
.wide::before{display:block;height:0;overflow:hidden;animation:overflowing linear both;animation-timeline:scroll(nearest inline)}}
.headline{font-size:18px;max-width:none;margin:8px 0 12px}p{overflow-wrap:anywhere}.why{margin:2px 0 14px}
table{border-collapse:collapse;font-size:14px;margin:6px 0}
th,td{padding:3px 9px;text-align:left;border-bottom:1px solid var(--rule);vertical-align:top}th{background:var(--raised)}
td.n,th.n{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap}.group{border-left:2px solid #9fb3c8}
.bad,td.broken{color:var(--bad-ink);font-weight:bold}td.unknown{color:var(--doubt-ink);font-weight:bold}
code span{display:inline-block}td{overflow-wrap:break-word}td.text,td.broken{overflow-wrap:anywhere}
td:has(>code){min-width:170px}td.felt{background:var(--felt)}td.errors{background:var(--bad)}
tr.timeline td{background:var(--raised);font-weight:bold}tr.failed td{background:var(--bad);font-weight:bold}tr.clients td{color:var(--bad-ink)}
.verdict{margin:10px 0;max-width:none;padding:8px 14px;border-radius:6px;font-size:17px;background:var(--good);color:var(--good-ink)}
.verdict.failed{background:var(--bad);color:var(--bad-ink)}
.verdict.inconclusive,.verdict.interrupted{background:var(--doubt);color:var(--doubt-ink)}
.meta{color:var(--pale);font-size:13px}details details{margin-left:16px}summary{cursor:pointer;margin:6px 0;color:var(--link)}
@media(prefers-color-scheme:dark){:root{--ink:#d9e2ec;--pale:#9fb3c8;--ground:#14181d;--rule:#33404d;--raised:#1f262e;
--good:#0f3d22;--good-ink:#b5efc4;--bad:#4d1030;--bad-ink:#ff9fc9;--doubt:#4a3800;--doubt-ink:#ffe08a;--felt:#5a3a10;--link:#8ec5ff}
svg{filter:invert(.91) hue-rotate(180deg)}}
@media(max-width:900px){main{padding:10px 12px 40px}th,td{padding:3px 6px}table{font-size:13px}
th.n{white-space:normal}.witness code{overflow-wrap:break-word}}
@media screen and (max-width:760px){.for-wide{display:none}.for-narrow{display:block;max-width:520px}
.chart::before{content:"Scroll sideways for the whole chart →";color:var(--pale);font-size:12px}}
@media screen and (max-width:760px){.cards tr:first-child{display:none}.cards,.cards tbody,.cards tr{display:block}
.cards tr{padding:6px 0;border-bottom:1px solid var(--rule)}.cards td,.cards td.n{display:block;border:0;padding:1px 0;text-align:left;white-space:normal;overflow-wrap:anywhere}
.cards td:empty{display:none}td[data-head]::before{content:attr(data-head) ": ";color:var(--pale);font-weight:normal}
.figures,.figures tbody{display:block}.figures tr{display:grid;grid-template-columns:repeat(6,1fr)}.figures tr>:not(.n){grid-column:1/-1;border:0;overflow-wrap:anywhere}
.figures td[rowspan]{font-weight:bold;padding-top:8px}.figures th:not(.n),.figures td:empty:not(.n){display:none}.figures .n{padding:3px 2px}}
@media print{body{font-size:11px}main{max-width:none;padding:0}table{font-size:10px}h1{font-size:20px}h2{font-size:15px;margin-top:20px}
h2,h3{break-after:avoid}svg,tr{break-inside:avoid}nav,summary{display:none}.wide,.chart{overflow:visible}.chart svg{min-width:0}th,td{padding:2px 5px}}
${rules}
</style></head><body bgcolor="#ffffff" text="${Svg.INK}"><main>
<h1>${title}</h1>${body}</main></body></html>
