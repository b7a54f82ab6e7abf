@import io.biplane.runner.sweep.VariantStatistics
@param VariantStatistics variant
@param boolean areOfOperations
<%-- Those that were ever above zero: of whole loads and of events, or of single operations. --%>
<div class="wide"><table class="figures"><tr><th>measure</th>@template.sweep.ValueHeads()</tr>
@for(var measure : variant.measures())
  @if(measure.isOfOperation() == areOfOperations && measure.distribution().max().value() > 0)
    <tr><td>${measure.name()}</td>@template.sweep.Values(measure.distribution(), measure::text)</tr>
  @endif
@endfor
</table></div>
