@import io.biplane.report.outline.Account
@import io.biplane.report.outline.Durations
@import io.biplane.runner.api.VariantResult
@import java.util.List
@param List<VariantResult> variants
<h2 id="phases">Latency and errors per phase</h2>
@template.page.FoldedPhases(variants, PhaseTable.of(variants))
<%-- What clients were told whose operations did not end well; nothing when all did. --%>
@for(var variant : variants)
  @if(!variant.traffic().errors().isEmpty())
    <h3>Errors${new Account(variant).label(", ", "")}</h3>
    <div class="wide"><table cellpadding="4" class="cards">
    <tr><th>load</th><th>operations</th><th>first due</th><th>last due</th><th>first message</th></tr>
    @for(var error : variant.traffic().errors())
      <tr><td>${error.load()}</td><td class="n" data-head="operations">${error.count()}</td><td class="n" data-head="first due">${Durations.exact(error.firstDueAtNanos())}</td>
        <td class="n" data-head="last due">${Durations.exact(error.lastDueAtNanos())}</td><td>${error.text()}</td></tr>
    @endfor
    </table></div>
  @endif
@endfor
