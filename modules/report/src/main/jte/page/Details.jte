@import io.biplane.report.outline.Account
@import io.biplane.report.picture.CloseUpPicture
@import io.biplane.report.picture.LatencyPicture
@import io.biplane.report.picture.PathPicture
@import io.biplane.report.picture.RatePicture
@import io.biplane.report.picture.RawLatencyPicture
@import io.biplane.report.picture.SeriesPicture
@import io.biplane.report.picture.TenantSharePicture
@import io.biplane.report.picture.TimeAxis
@import io.biplane.runner.api.VariantResult
@import io.biplane.testbed.result.Lane
@import java.util.List
@param VariantResult variant
@param List<VariantResult> all
<%-- The folded details of one variant. Its charts share one axis of time. --%>
!{var axis = new TimeAxis(variant.trace().endedAtNanos()); var course = variant.course();}
!{var slowest = PathPicture.slowest(variant); var shares = new TenantSharePicture(variant, axis);}
@if(!slowest.isEmpty())
  <details><summary>Slowest operations, one per phase and load</summary>
  <%-- Titles and causes are text of the page, which wraps at any width. --%>
  @for(var one : slowest)
    <b>${PathPicture.title(one)}</b>
    @template.page.FittedChart(axis, fitted -> PathPicture.draw(one, fitted.width()))
    <p class="why">Longest part: ${PathPicture.mostly(one.path())}. ${Account.why(one.chain())}</p>
  @endfor
  </details>
@endif
@if(!variant.traffic().operations().isEmpty())
  <details><summary>Latency and throughput</summary>
  @if(all.size() > 1)
    <h3>Latency</h3>
    @template.page.FittedChart(axis, fitted -> LatencyPicture.draw(variant, all, fitted))
  @endif
  <h3>Latency of each operation</h3>
  @template.page.Chart(RawLatencyPicture.draw(variant, all, axis))
  <h3>Throughput</h3>
  @template.page.Chart(RatePicture.draw(variant, all, axis))
  </details>
@endif
@if(!course.faults().isEmpty() || course.series().stream().anyMatch(series -> series.total() > 0))
  <details><summary>Steps and causes of latency</summary>
  @template.page.Chart(SeriesPicture.draw(variant, axis))
  !{var closeUps = CloseUpPicture.drawAll(variant);}
  @if(!closeUps.isEmpty())<h3>Close up</h3>@endif
  @for(var closeUp : closeUps)
    @template.page.Chart(closeUp)
  @endfor
  </details>
@endif
<details><summary>Nodes, ranges and resources</summary>
@template.page.Lanes(variant, axis, Lane.Kind.NODE, "Nodes")
@template.page.Lanes(variant, axis, Lane.Kind.LIVENESS, "Node liveness")
@template.page.Lanes(variant, axis, Lane.Kind.LEASE, "Leaseholders")
@template.page.Lanes(variant, axis, Lane.Kind.LEADER, "Raft leaders")
@template.page.Lanes(variant, axis, Lane.Kind.DESCRIPTOR_LEASE, "Descriptor leases that schema changes wait for")
@if(!course.uses().isEmpty())
  <h3>Machine utilization</h3>
  <div class="wide"><table cellpadding="4">
  <tr><th>node</th><th>processors, mean</th><th>busiest second</th><th>disk, mean</th><th>busiest second</th></tr>
  @for(var use : course.uses())
    <tr><td>${use.machine()}</td>
    @for(double share : List.of(use.processors().mean(), use.processors().most(), use.disk().mean(), use.disk().most()))
      <td class="n">${Html.format("%.0f %%", 100 * share)}</td>
    @endfor
    </tr>
  @endfor
  </table></div>
  <p>Shares of the capacity per second. Waiting for a slow or stalled sync does not count as busy.</p>
@endif
@if(!shares.isEmpty())
  <h3>CPU share per virtual cluster</h3>
  @template.page.Chart(shares.drawCpu())
  <h3>Queueing time per virtual cluster</h3>
  @template.page.Chart(shares.drawQueueing())
  <p>The mean wait of a SQL task or KV batch for a core, admission control or the rate limiter.</p>
@endif
@template.page.Lanes(variant, axis, Lane.Kind.DISK, "Disks")
@template.page.Lanes(variant, axis, Lane.Kind.PROCESSOR, "Processors")
@template.page.Lanes(variant, axis, Lane.Kind.CONNECTIONS, "Client sessions per node")
@template.page.Lanes(variant, axis, Lane.Kind.BACKEND, "Nodes that the load balancer has marked down")
</details>
<%-- Buggify points are no steps, and explain what no step does. --%>
@if(!course.buggified().isEmpty())
  !{var points = course.buggified().entrySet().stream().map(point -> point.getKey() + " " + point.getValue()).toList();}
  <p>How often each buggify point fired: ${String.join(", ", points)}.</p>
@endif
