@import io.biplane.report.outline.Account
@import io.biplane.report.outline.Durations
@import io.biplane.report.svg.Svg
@param Account account
@param String folder
!{var section = new ConnectionSection(account.variant().details().connections(), account.variant().course().faults());}
@if(!account.label().isEmpty())<h3>${account.label()}</h3>@endif
<p>Each bar is a transaction, and shows its statements under the pointer. <a href="${Svg.href(folder + "statements.log")}">statements.log</a> has them all.</p>
@if(!section.strikes().isEmpty())
  <ul>@for(var mark : section.strikes())<li>${Durations.exact(mark.atNanos())}: ${mark.text()}</li>@endfor</ul>
@endif
@template.page.Chart(section.whole())
@for(long atNanos : section.closeUps())
  <h3>Around ${Durations.exact(atNanos)}</h3>
  @template.page.Chart(section.around(atNanos))
@endfor
