@import io.biplane.report.outline.Durations
@import java.util.List
@param List<Witness> all
@if(!all.isEmpty())
  <div class="wide"><table class="witness" cellpadding="4">
  <tr><th>offending operation</th><th>outcome</th><th class="n">invoked</th><th class="n">completed</th>
    <th>client</th><th class="n">line of history.jsonl</th></tr>
  @for(var one : all.stream().limit(Witness.ROWS_MAX).toList())
    <tr><td><code>${one.operation()}</code></td><td>${one.outcome()}</td>
      <td class="n">${Durations.exact(one.invoked().atNanos())}</td>
      <td class="n">${one.last().equals(one.invoked()) ? "–" : Durations.exact(one.last().atNanos())}</td>
      <td>process ${one.invoked().process()}${one.last().node().isEmpty() ? "" : " on " + one.last().node()}</td>
      <td class="n">${one.line()}</td></tr>
  @endfor
  </table></div>
  @if(all.size() > Witness.ROWS_MAX)<p>The violation involves ${all.size() - Witness.ROWS_MAX} more operations.</p>@endif
@endif
