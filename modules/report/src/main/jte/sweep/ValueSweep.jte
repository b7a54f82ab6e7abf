@import io.biplane.report.page.Html
@import io.biplane.report.picture.ValuePicture
@import io.biplane.runner.sweep.ValueSweep
@import java.util.List
@import java.util.stream.Stream
@param ValueSweep sweep
!{var first = sweep.points().getFirst().runs(); var failures = ValueTable.failures(sweep).cells();}
!{var columns = Stream.of(List.of(ValueTable.passed(sweep)), ValueTable.metrics(sweep)).flatMap(List::stream).toList();}
@template.page.Page(title = first.header().first().heading().title(), suffix = ", sweep", rules = @`
.charts{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,340px),1fr));gap:12px}th.n,td.n{white-space:normal}
`, body = @`
<p class="verdict ${Html.css(sweep.verdict())}"><b>${sweep.verdict()}</b> ${ValueTable.answer(sweep)}</p>
<p class="meta">varies <code>${sweep.path()}</code> · seeds ${first.seeds()} · build ${first.header().buildId()} ·
<a href="${ValueSweepFiles.CSV}">all metrics as CSV</a></p>
<div class="charts">@for(var series : ValueTable.shown(sweep))$unsafe{ValuePicture.draw(sweep, series)}@endfor</div>
<p class="meta">The line joins the medians over the seeds, and a bar spans the minimum to the maximum.
The dashed line is the threshold. Values that miss it with any seed are shaded.</p>
<h2>Values</h2>
<p>Each cell has the median, and the minimum and maximum in brackets. A value links to its seeds.</p>
<div class="wide"><table class="cards"><tr><th>value</th><th>worst failure</th>@for(var column : columns)<th class="n">${column.heading()}</th>@endfor</tr>
@for(int i = 0; i < sweep.points().size(); i++)
  !{var point = sweep.points().get(i);}
  <tr><td nowrap class="${point.hasPassed() ? null : "broken"}">${point.hasPassed() ? "✓" : "✗"} <a href="${ValueSweepFiles.folderOf(i)}/${SweepFiles.PAGE}">${point.value()}</a></td>
  <td data-head="worst failure">${failures.get(i)}</td>
  @for(var column : columns)<td class="n" data-head="${column.heading()}">${column.cells().get(i)}</td>@endfor</tr>
@endfor
</table></div>
`)
