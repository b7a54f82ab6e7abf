@import io.biplane.report.outline.Account
@import io.biplane.report.picture.LatencyPicture
@import io.biplane.report.picture.TimeAxis
@import io.biplane.runner.api.VariantResult
@import java.util.List
@param List<Account> accounts
@param List<VariantResult> variants
<h2 id="regions">Results per client region</h2>
@for(var account : accounts)
  @if(!account.label().isEmpty())<h3>${account.label()}</h3>@endif
  @template.page.FittedChart(TimeAxis.of(variants), axis -> LatencyPicture.drawRegions(account.variant(), variants, axis))
@endfor
@template.page.FoldedPhases(variants, PhaseTable.ofRegions(variants))
