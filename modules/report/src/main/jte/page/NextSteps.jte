@import io.biplane.report.outline.Account
@param ReportPage page
<h2 id="next">What to do next</h2>
@if(page.result().header().driver().isEmpty())<p>Run these commands in this page's folder.</p>@endif
<ul>
@for(var command : NextSteps.of(page.result()).entrySet())
  <li>${command.getKey()}: @template.page.Command(command.getValue())</li>
@endfor
@for(var account : Account.of(page.result()))
  !{var suffix = PictureFiles.suffix(page.result(), account.variant()); var folder = page.folder(account);}
  !{var details = account.variant().details();}
  <li>${account.label().isEmpty() ? "Files" : account.label()}: <a href="messages${suffix}.svg">messages around a step</a> ·
  @if(!details.history().isEmpty() || !details.operations().isEmpty())<a href="timeline${suffix}.html">operations per client</a> · @endif
  @if(!details.history().isEmpty())<a href="${folder}history.txt">history</a> · @endif
  <a href="${folder}events.jsonl">events</a> · <a href="${folder}nodes/">node logs</a></li>
@endfor
</ul>
