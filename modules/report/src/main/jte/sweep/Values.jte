@import io.biplane.runner.sweep.MeasureDistribution
@import java.util.List
@import java.util.function.DoubleFunction
@param MeasureDistribution over
@param DoubleFunction<String> text
@for(var point : List.of(over.min(), over.percentile(50), over.percentile(90), over.percentile(99), over.max()))
  <td class="n" title="seed ${point.seed()}">${text.apply(point.value())}</td>
@endfor
<td class="n">@if(!over.isEven())${over.worst().seed()}@endif</td>
