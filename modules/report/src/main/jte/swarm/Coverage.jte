@import io.biplane.report.outline.FailureWords
@import gg.jte.support.ForSupport
@import io.biplane.testbed.result.ChangesSeen
@param SwarmPage page
!{var swarm = page.swarm(); var changes = swarm.changes(); var total = swarm.faults().values().stream().mapToInt(count -> count).sum();}
<h2 id="coverage">Faults that took effect</h2>
<div class="wide"><table><tr><th>fault</th><th class="n">times</th><th class="n">per run</th></tr>
@for(var fault : swarm.faults().entrySet())
  @template.swarm.Fault(fault.getKey(), fault.getValue(), swarm.runsWith(fault.getKey()))
@endfor
@template.swarm.Fault("all", total, swarm.runs().size())
</table></div>
@if(!swarm.neverFired().isEmpty())<p class="unknown">Steps that never fired: ${String.join(", ", swarm.neverFired())}</p>@endif
@if(!swarm.neverTaken().isEmpty())<p class="unknown">Decisions that no seed used: ${String.join(", ", swarm.neverTaken())}</p>@endif
@if(!swarm.sometimes().isEmpty())
  <h2>Coverage of 'sometimes' events</h2>
  @template.sweep.Shares("", "runs", page.sometimes())
@endif
<%-- What a swarm has reached, as a table: a row a kind of state change, a column a kind of fault. --%>
<details><summary>State coverage</summary>
<p>The number of runs with each state change: in total, and during each kind of fault.
${changes.pairs()} of ${changes.runs().size() * changes.faults().size()} combinations were seen.</p>
<div class="wide"><table class="cards counts"><tr><th>state change</th><th class="n">runs</th>
@for(var fault : changes.faults())
  <th class="fault">${fault}</th>
@endfor
</tr>
@for(var kind : changes.runs().keySet())
  <tr><td>${kind}</td><td class="n" data-head="runs">${changes.runs(kind, ChangesSeen.WHOLE_RUN)}</td>
  @for(var fault : changes.faults())
    !{int runs = changes.runs(kind, fault);}
    <td class="${runs == 0 ? "n errors" : "n"}" data-head="${fault}">${runs}</td>
  @endfor
  </tr>
@endfor
</table></div>
@if(!changes.missing().isEmpty())
  <p>Seen in no run:@for(var one : ForSupport.of(changes.missing())) ${one.get().summary()} (<code>${one.get().word()}</code>)${one.isLast() ? "." : ";"}@endfor</p>
@endif
</details>
@if(!swarm.buggified().isEmpty())
  <details><summary>Buggify points</summary>
  <p>Points of the cluster's code (<code>buggify</code>) that were active in some runs.</p>
  <div class="wide"><table class="cards counts">
  <tr><th>point</th><th>what happens there</th><th class="n">active in runs</th><th class="n">fired in</th><th class="n">times</th></tr>
  @for(var each : swarm.buggified())
    <tr><td>${each.point().word()}</td><td>${each.point().summary()}</td>
    <td class="n" data-head="active in runs">${each.active()}</td><td class="n" data-head="fired in">${each.reached()}</td><td class="n" data-head="times">${each.fired()}</td></tr>
  @endfor
  </table></div></details>
@endif
@if(!swarm.canaries().isEmpty())
  <details><summary>Canaries</summary>
  <p>Each is a passing run, repeated with an injected violation to confirm that the checkers detect it.</p>
  <ul>@for(var canary : swarm.canaries())<li>${FailureWords.of(canary)}</li>@endfor</ul></details>
@endif
