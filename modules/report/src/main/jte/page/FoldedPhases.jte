@import io.biplane.runner.api.VariantResult
@import java.util.List
@param List<VariantResult> variants
@param List<PhaseTable> all
!{var notable = all.stream().filter(PhaseTable::isNotable).toList();}
<p>Milliseconds. Coloured: at least twice as slow as before the first step, or errors.</p>
@if(all.size() <= PhaseTable.PHASES_MAX)
  @template.page.PhaseRows(variants, all)
@else
  !{var baseline = all.stream().anyMatch(PhaseTable::isUsual) ? "the baseline and " : "";}
  <p>Only ${baseline}the phases with slowdowns or errors are shown; ${all.size() - notable.size()} others are folded below.</p>
  @template.page.PhaseRows(variants, notable)
  <details><summary>All ${all.size()} phases</summary>
  @template.page.PhaseRows(variants, all)
  </details>
@endif
