@import io.biplane.report.page.Html
@import java.util.List
@param List<StorePage.Row> rows
@param int older
<%-- Verdicts as the reports colour them. --%>
@template.page.Page(title = StorePage.TITLE, rules = @`
td.passed,td.held{background:var(--good);color:var(--good-ink);font-weight:bold}
td.failed,td.crashed,td.broken,td.diverged{background:var(--bad);color:var(--bad-ink);font-weight:bold}
td.inconclusive,td.interrupted{background:var(--doubt);color:var(--doubt-ink)}
`, body = @`
<table><tr><th>scenario</th><th>verdict</th><th>seed</th><th>made (UTC)</th></tr>
@for(var row : rows)
  <tr><td><a href="${row.link()}">${row.scenario()}</a></td><td class="${Html.css(row.verdict())}">${row.verdict()}</td>
    <td>${row.what()}</td><td>${row.time()}</td></tr>
@endfor
</table>
@if(older > 0)<p>${older} older runs are in their folders.</p>@endif
`)
