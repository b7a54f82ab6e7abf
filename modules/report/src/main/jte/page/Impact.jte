@import io.biplane.report.outline.Account
@import io.biplane.report.outline.Durations
@import io.biplane.report.outline.OutageParts
@param Impact impact
<div class="answer">
@for(var account : impact.described())
  @if(!account.outages().isEmpty())
    !{var outage = account.longestOutage().get(); var count = account.outages().size();}
    !{var parts = OutageParts.of(account.variant(), outage);}
    <p><b>${count == 1 ? "Outage" : "Longest of " + count + " outages"}${account.label(" with ", "")}:</b> ${account.words(outage)}. ${Account.why(outage.chain())}</p>
    @if(!parts.isEmpty())
      <div class="parts">
      @for(int i = 0; i < parts.size(); i++)
        <span style="flex:${Html.format("%.1f", 1000.0 * parts.get(i).nanos() / outage.nanos())};background:${Impact.colour(parts, i)}"></span>
      @endfor
      </div><ul class="legend">
      @for(int i = 0; i < parts.size(); i++)
        <li><span style="background:${Impact.colour(parts, i)}"></span><b>${Durations.rounded(parts.get(i).nanos())}</b> ${parts.get(i).name()}</li>
      @endfor
      </ul>
    @endif
  @elseif(account.spike().isPresent())
    !{var spike = account.spike().get();}
    <p><b>Spike${account.label(" with ", "")}:</b> ${account.words(spike)}. ${Account.why(spike.chain())}</p>
  @endif
  @if(!account.lostQuorums().isEmpty())
    <p><b>Quorum${account.label(" with ", "")}:</b>@for(var text : account.lostQuorums()) ${text}${text.endsWith(".") ? "" : "."}@endfor</p>
  @endif
@endfor
@if(impact.isOfVirtualization())
  <p><b>Virtualization:</b> a node drains the SQL servers of its virtual clusters first, then the system's, and moves its leases last.
  Until then, distributed queries still send parts to it, and have to run again. The drain had ${impact.reruns()}.</p>
@endif
</div>
