@import io.biplane.runner.sweep.MeasureDistribution
@import java.util.List
@import java.util.function.DoubleFunction
@param MeasureDistribution over
@param DoubleFunction<String> text
<td class="n" title="seed ${over.min().seed()}">${text.apply(over.min().value())}</td><td class="n">${text.apply(over.median())}</td>
@for(var point : List.of(over.percentile(90), over.percentile(99), over.max()))
  <td class="n" title="seed ${point.seed()}">${text.apply(point.value())}</td>
@endfor
<td class="n">@if(!over.isEven())${over.worst().seed()}@endif</td>
