@import io.biplane.report.outline.Account
@import io.biplane.report.outline.Durations
@import io.biplane.report.outline.Unmet
@import io.biplane.runner.api.RunResult
@import io.biplane.testbed.result.Outcome
@param RunResult result
!{var accounts = Account.of(result); var rows = ExpectationRow.of(accounts);}
!{gg.jte.Content table = @`
<div class="wide"><table cellpadding="4">
<tr><th>expected</th>@for(var account : accounts)<th>${account.label().isEmpty() ? "seen" : account.label()}</th>@endfor</tr>
@for(var row : rows)
  <tr><td class="text">${row.name()}</td>
  @for(int column = 0; column < accounts.size(); column++)
    !{var one = row.seen().get(column);}
    @if(one == null)
      <td></td>
    @else
      !{var at = one.outcome() == Outcome.BROKEN && one.atNanos().isPresent() ? ", at " + Durations.exact(one.atNanos().getAsLong()) : "";}
      <td class="${Html.css(one.outcome())}">${Html.sign(one.outcome())} ${one.detail()}${at}@if(!one.window().isEmpty())<div class="meta">${one.window()}</div>@endif</td>
    @endif
  @endfor
  </tr>
@endfor
</table></div>
`;}
<h2 id="expectations">Expectations</h2>
@if(rows.isEmpty())
  <p>None was checked.</p>
@elseif(rows.getFirst().hasPassed())
  <%-- The table is folded if everything passed. --%>
  <details><summary>${Unmet.tally(result)}</summary>${table}</details>
@else
  ${table}
@endif
@for(var account : accounts)
  !{var missed = Account.missedSteps(account.variant().findings().steps()).keySet();}
  @if(!missed.isEmpty())
    <h3>Steps that did not happen as written${account.label(", ", "")}</h3>
    <ul>@for(var text : missed)<li>${text}</li>@endfor</ul>
  @endif
@endfor
