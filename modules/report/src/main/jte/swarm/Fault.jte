@import io.biplane.report.page.Html
@param String name
@param int count
@param int runs
<tr><td class="${count == 0 ? "unknown" : null}">${name}</td><td class="n">${count}</td><td class="n">${Html.format("%.1f", (double) count / Math.max(1, runs))}</td></tr>
