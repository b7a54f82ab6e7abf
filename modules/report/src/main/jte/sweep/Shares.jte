@import io.biplane.runner.sweep.Share
@import java.util.Map
@param String name
@param String unit
@param Map<String, Share> shares
<div class="wide"><table><tr><th>${name}</th><th class="n">${unit}</th><th>estimated share of all seeds, with 95% confidence</th></tr>
@for(var row : shares.entrySet())
  !{var share = row.getValue();}
  <tr><td>${row.getKey()}</td><td class="n">${share.count()} of ${share.total()}</td><td>${share.total() == 0 ? "" : share.interval()}</td></tr>
@endfor
</table></div>
