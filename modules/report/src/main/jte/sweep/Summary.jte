@import io.biplane.report.outline.FailureWords
@import io.biplane.report.page.Html
@import io.biplane.report.picture.OutagePicture
@import io.biplane.report.picture.TimeAxis
@import io.biplane.runner.sweep.FailureClass
@import io.biplane.runner.sweep.SeedRun
@import java.util.List
@import java.util.stream.Stream
@param SummaryPage page
!{var sweep = page.sweep(); var heading = sweep.header().first().heading(); var inSwarm = sweep.inSwarm();}
!{var notPassed = sweep.runs().stream().filter(run -> run.ending() != SeedRun.Ending.PASSED).toList();}
!{var givenUp = inSwarm.givenUp().isEmpty() ? "" : "; the budget ended " + inSwarm.givenUp().size() + " more";}
!{var partial = (inSwarm.isOutOfBudget() ? "; the budget ended the swarm, " : "; interrupted, ") + sweep.seedCount() + " were wanted";}
@template.page.Page(title = heading.title(), suffix = ", seeds " + sweep.seeds(), body = @`
<p class="verdict ${sweep.verdict().equals("CRASHED") ? "failed" : Html.css(sweep.verdict())}"><b>${sweep.verdict()}</b> ${page.counts()}${givenUp}${sweep.isPartial() ? partial : ""}</p>
@for(var failure : page.failures().stream().limit(SummaryPage.LISTED_MAX).toList())<p class="bad">Failed: ${failure}</p>@endfor
<%-- A run that passes by itself may be vacuous in a swarm, and floors are the swarm's alone. --%>
@if(page.swarmVerdict().isPresent())
  !{var vacuous = inSwarm.vacuous().isEmpty() ? "" : ", and for which " + inSwarm.vacuous().size() + " of them tried nothing (vacuous)";}
  <p>This page checks each seed separately. The seeds are part of <a href="../summary.html">a swarm</a> whose verdict is <b>${page.swarmVerdict().get()}</b>${vacuous}.</p>
@endif
<p>${heading.description()}</p>
<p class="meta">seeds ${sweep.seeds()} · build ${sweep.header().buildId()} · <a href="seeds.tsv">every value of every seed</a> ·
<a href="summary.json">these figures as JSON</a>
@if(sweep.worst().isPresent())
  <br>worst seed ${sweep.worst().get().seed()}, replay in this page's folder with: @template.page.Command(page.replayCommand(sweep.worst().get()))
@endif
</p>
<h2>Verdicts</h2>
@template.sweep.Shares("verdict", "seeds", page.verdicts())
<h2>Longest outage per seed</h2>
<p>The longest time in which operations were due and none succeeded. Point at a bar for its seed.</p>
@template.page.FittedChart(new TimeAxis(0), frame -> OutagePicture.draw(sweep, frame))
@for(var variant : sweep.variants())
  !{var stops = sweep.stops(variant.label());}
  @if(!variant.label().isEmpty())<h2>${variant.label()}</h2>@endif
  <h3>Expectations</h3>
  <div class="wide"><table class="figures"><tr><th>expectation</th><th>failed with</th>@template.sweep.ValueHeads()</tr>
  @for(var one : Stream.of(stops, variant.checks(), variant.thresholds()).flatMap(List::stream).toList())
    !{var css = Html.css(one.outcome()); var interval = one.broken().isEmpty() ? "" : " (" + one.share().interval() + ")";}
    !{var undecided = one.unknown().isEmpty() ? "" : ", " + one.unknown().size() + " undecided";}
    <tr><td class="${css}">${Html.sign(one.outcome())} ${FailureClass.inWords(one.name())}</td><td class="${css}" data-head="failed with">${one.broken().size()} of ${one.total()}${interval}${undecided}</td>
    @if(one.values().isPresent())
      @template.sweep.Values(one.values().get().distribution(), one.values().get()::text)
    @else
      <td colspan="6"></td>
    @endif
    </tr>
  @endfor
  </table></div>
  @if(!stops.isEmpty())<p>Runs that were stopped count in the first rows alone: the others are of those that ran to their end.</p>@endif
  <h3>Measures over the whole run</h3>
  @template.sweep.Measures(variant, false)
  <details><summary>the same for each kind of operation</summary>
  @template.sweep.Measures(variant, true)
  </details>
@endfor
@if(!notPassed.isEmpty())
  <h2>Runs that did not pass</h2>
  <div class="wide"><table class="cards"><tr><th class="n">seed</th><th>verdict</th><th>replay command, for this page's folder</th></tr>
  @for(var run : notPassed.stream().limit(SummaryPage.LISTED_MAX).toList())
    <tr><td class="n" data-head="seed">${run.seed()}</td><td>${run.ending()} ${run.failures().isEmpty() ? "" : FailureWords.of(run.failures().getFirst(), run)}</td><td>@template.page.Command(page.replayCommand(run))</td></tr>
  @endfor
  </table></div>
  @if(notPassed.size() > SummaryPage.LISTED_MAX)
    <p>${notPassed.size() - SummaryPage.LISTED_MAX} more are in <a href="summary.json">summary.json</a>.</p>
  @endif
@endif
<h2>How to read this page</h2>
<ul><li>Each seed is another run of the same scenario: other delays, other keys, other nodes where the file leaves a choice.
The same build, scenario and seed give the same run.</li>
<li>Percentiles go over seeds: p90 of <i>kv.p99</i> is the value that nine of ten runs do not exceed.
Point at one for its seed. p50 is the median, which may lie between two runs.</li>
<li>Intervals are Wilson's: how often seeds that were not tried would end so. None of 200 still means up to 1.9%.</li></ul>
`)
