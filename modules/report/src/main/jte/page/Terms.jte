@import io.biplane.runner.api.VariantResult
@import java.util.List
@import java.util.Map
@param List<VariantResult> variants
<h2 id="reading">Terms</h2>
<details><summary>How to read this page</summary><dl>
<dt>Time</dt><dd>Virtual seconds since the loads began. The same build, scenario and seed produce this page again, byte for byte.</dd>
<dt>Latency</dt><dd>Measured from the time an operation was due, and charted at that time. It includes waiting for a connection and for
  earlier operations, so an outage shows as high latency while it lasts. Scales are logarithmic.</dd>
<dt>ok, unknown, failed</dt><dd>A failed operation certainly had no effect. An unknown one may have had an effect, but its client got no
  confirmation. Both count as errors.</dd>
<dt>span</dt><dd>A query of a kv load that scans its whole table.</dd>
<dt>Grey bands</dt><dd>A band covers a step of the timeline, and a dashed line marks its start.</dd>
<dt>Range, leaseholder, Raft leader</dt><dd>A range is a piece of the data with replicas on several nodes. Its leaseholder is the one replica
  that may serve it, and its Raft leader orders its writes. main.kv/3 is the third range of table kv in virtual cluster main, and
  main.system holds that cluster's catalog. tenant.5 is reserved for a future virtual cluster.</dd>
<dt>Virtual cluster</dt><dd>A data plane with its own SQL server on each node, on top of the shared control plane.</dd>
<dt>✓ ✗ ?</dt><dd>Passed, failed, undecided. An expectation is undecided if nothing was measured or the measurements do not settle it.</dd>
!{var causes = variants.stream().flatMap(one -> one.course().series().stream());}
@for(var cause : causes.map(series -> Map.entry(series.title(), series.explanation())).distinct().toList())
  <dt>${cause.getKey()}</dt><dd>${cause.getValue()}</dd>
@endfor
</dl></details>
