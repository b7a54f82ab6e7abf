@import io.biplane.report.outline.Account
@import io.biplane.report.outline.Durations
@import io.biplane.report.outline.FeedWords
@import io.biplane.report.outline.Headline
@import io.biplane.report.outline.StreamWords
@import io.biplane.report.outline.Unmet
@import io.biplane.report.picture.ComparePicture
@import io.biplane.report.picture.LagPicture
@import io.biplane.report.picture.LatencyPicture
@import io.biplane.report.picture.TimeAxis
@param ReportPage page
!{var result = page.result(); var variants = result.variants(); var accounts = Account.of(result);}
!{var stories = accounts.stream().map(Account::story).toList();}
!{var hasStories = stories.stream().anyMatch(story -> !story.isEmpty());}
!{var hasOperations = !page.having(one -> one.traffic().operations()).isEmpty();}
!{var hasStreams = !result.header().first().streams().isEmpty();}
!{var regional = page.having(one -> one.traffic().phases().stream().flatMap(phase -> phase.regions().stream()).toList());}
!{var restored = page.having(one -> one.course().restores());}
!{var withFeeds = page.having(one -> one.course().feeds());}
!{var connected = page.having(one -> one.details().connections());}
@template.page.Page(title = result.header().first().heading().title(), body = @`
<p class="headline">${Headline.of(result)}</p>
<p class="verdict ${Html.css(result.verdict())}"><b>${page.sign()} ${result.verdict()}</b> ${page.inWords()}</p>
<%-- What failed or is undecided stands at the top of the page. --%>
@for(var unmet : Unmet.of(result))
  <p class="bad">${Html.sign(unmet.expectation().outcome())} ${unmet.text()}</p>
  @template.page.Witnesses(Witness.of(unmet))
@endfor
@for(var account : accounts)
  !{var findings = account.variant().findings();}
  @for(var note : findings.notes())<p class="bad">${note}${account.label(" (", ")")}</p>@endfor
  @for(var note : findings.refusals())<p>${note}${account.label(" (", ")")}</p>@endfor
  @for(var note : findings.remarks())<p>${note}${account.label(" (", ")")}</p>@endfor
@endfor
@for(var note : Account.identicalVariants(result))<p>${note}</p>@endfor
<nav>
  @if(!regional.isEmpty())<a href="#regions">Regions</a>@endif
  @if(!connected.isEmpty())<a href="#connections">Connections</a>@endif
  @if(hasStreams)<a href="#replication">Replication</a>@endif
  @if(!restored.isEmpty())<a href="#restores">Restores</a>@endif
  @if(!withFeeds.isEmpty())<a href="#changefeeds">Changefeeds</a>@endif
  @if(hasStories)<a href="#story">What happened</a>@endif
  <a href="#expectations">Expectations</a>
  @if(hasOperations)<a href="#phases">Phases</a>@endif
  <a href="#next">What to do next</a><a href="#details">Details</a><a href="#reading">Terms</a>
</nav>
@template.page.Impact(new Impact(result))
@if(hasOperations)
  <div class="lead" id="latency">
  @template.page.FittedChart(TimeAxis.of(variants), axis -> variants.size() > 1
      ? ComparePicture.draw(variants, axis) : LatencyPicture.draw(variants.getFirst(), variants, axis))
  </div>
  @template.page.Glance(result)
@endif
@if(!regional.isEmpty())
  @template.page.Regions(regional, variants)
@endif
@if(!connected.isEmpty())<h2 id="connections">Connections</h2>@endif
@for(var account : connected)
  @template.page.Connections(account, page.folder(account))
@endfor
<p>${result.header().first().heading().description()}</p>
@if(hasStreams)<h2 id="replication">Replication</h2>@endif
@for(var account : accounts)
  @for(var stream : account.variant().course().streams())
    @if(!account.label().isEmpty())<h3>${account.label()}</h3>@endif
    @for(var text : StreamWords.of(stream))<p>${text}</p>@endfor
    @if(stream.legs().stream().anyMatch(leg -> !leg.lag().isEmpty()))
      @template.page.FittedChart(TimeAxis.of(variants), axis -> LagPicture.draw(account.variant(), stream, axis))
    @endif
  @endfor
@endfor
@if(!restored.isEmpty())<h2 id="restores">Restores</h2>@endif
@for(var account : restored)
  @for(var restore : account.variant().course().restores())
    <p>${StreamWords.of(restore)}${account.label(" (", ")")}</p>
  @endfor
@endfor
@if(!withFeeds.isEmpty())<h2 id="changefeeds">Changefeeds</h2>@endif
@for(var account : withFeeds)
  @if(!account.label().isEmpty())<h3>${account.label()}</h3>@endif
  @for(var feed : account.variant().course().feeds())
    <p>${FeedWords.of(feed)}</p>
    @template.page.FittedChart(TimeAxis.of(variants), axis -> LagPicture.draw(account.variant(), feed, axis))
  @endfor
@endfor
@if(hasStories)
  <h2 id="story">What happened</h2>
  @for(int i = 0; i < accounts.size(); i++)
    @if(!accounts.get(i).label().isEmpty())<h3>${accounts.get(i).label()}</h3>@endif
    <div class="wide"><table cellpadding="3">
    @for(var line : stories.get(i))
      !{var voice = line.voice().word();}
      <tr class="${voice}"><td nowrap class="n">${Durations.exact(line.atNanos())}</td><td>${voice}</td><td class="text">${line.text()}</td></tr>
    @endfor
    </table></div>
  @endfor
@endif
@template.page.Expectations(result)
@if(hasOperations)
  @template.page.Phases(variants)
@endif
@template.page.NextSteps(page)
<h2 id="details">Details</h2>
@for(var account : accounts)
  @if(account.label().isEmpty())
    @template.page.Details(account.variant(), variants)
  @else
    <details><summary>${account.label()}</summary>
    @template.page.Details(account.variant(), variants)
    </details>
  @endif
@endfor
@template.page.Terms(variants)
<p class="meta">seed ${result.header().first().seed()} · build ${result.header().buildId()}@for(var digest : result.digests()) · digest ${digest}@endfor</p>
`)
