@import io.biplane.report.outline.Durations
@param long nanos
@param long atNanos
<td class="n">@if(nanos == 0)–@else${Durations.length(nanos)}<span class="for-wide"> at ${Durations.exact(atNanos)}</span>@endif</td>
