@import gg.jte.support.ForSupport
@import io.biplane.runner.api.VariantResult
@import java.util.List
@param List<VariantResult> variants
@param List<PhaseTable> phases
!{var span = PhaseTable.FIGURES.size(); var first = variants.size() > 1 ? "n group" : "n";}
<div class="wide"><table cellpadding="4" class="${variants.size() == 1 ? "figures" : null}">
@if(variants.size() > 1)
  <tr><th></th><th></th>@for(var one : variants)<th class="group" colspan="${span}">${one.variant().label()}</th>@endfor</tr>
@endif
<tr><th>phase</th><th>operation</th>
@for(int i = 0; i < span * variants.size(); i++)<th class="${i % span == 0 ? first : "n"}">${PhaseTable.FIGURES.get(i % span)}</th>@endfor</tr>
@for(var phase : phases)
  @for(var row : ForSupport.of(phase.rows().entrySet()))
    <tr>@if(row.isFirst())<td valign="top" rowspan="${phase.rows().size()}">${phase.phase()}</td>@endif<td>${row.get().getKey()}</td>
    @for(var figures : row.get().getValue())
      @for(int i = 0; i < figures.size(); i++)
        <td align="right" class="${i == 0 ? first : "n"}${figures.get(i).standsOut()}">${figures.get(i).text()}</td>
      @else
        <td class="group" colspan="${span}"></td>
      @endfor
    @endfor
    </tr>
  @endfor
@endfor
</table></div>
