@import io.biplane.report.outline.ClientFigures
@import io.biplane.report.outline.Durations
@import io.biplane.runner.api.RunResult
@param RunResult result
<%-- The run in a few figures: a row for each load of each variant. --%>
!{var isCompared = result.variants().size() > 1;}
!{var warmUpNanos = result.variants().stream().mapToLong(ClientFigures::warmUpNanos).max().orElse(0);}
<div class="wide"><table cellpadding="4">
<tr>@if(isCompared)<th></th>@endif<th>load</th><th class="n">ok</th><th class="n">errors</th>
  <th class="n">longest gap in answers</th><th class="n">max latency</th></tr>
@for(var variant : result.variants())
  @for(var load : variant.traffic().operations().stream().map(total -> total.load()).distinct().toList())
    !{var figures = ClientFigures.of(variant, load); var gap = figures.longestSilence(); var slowest = figures.slowest();}
    <tr>@if(isCompared)<td>${variant.variant().label()}</td>@endif<td>${load}</td><td class="n">${figures.ok()}</td>
    <td class="${figures.errors() > 0 ? "n errors" : "n"}">${figures.errors()}</td>
    @template.page.Moment(gap.map(one -> one.nanos()).orElse(0L), gap.map(one -> one.fromNanos()).orElse(0L))
    @template.page.Moment(slowest.map(one -> one.responseNanos()).orElse(0L), slowest.map(one -> one.dueAtNanos()).orElse(0L))
    </tr>
  @endfor
@endfor
</table></div>
@if(warmUpNanos > 0)<p class="meta">The times leave out the warm-up (the first ${Durations.rounded(warmUpNanos)}). So do the headline and the curves; it is yellow in the chart.</p>@endif
