@import io.biplane.report.outline.FailureWords
@import io.biplane.report.outline.Durations
@import io.biplane.report.page.Html
@import io.biplane.report.picture.OutagePicture
@import io.biplane.report.picture.TimeAxis
@import io.biplane.report.svg.Svg
@import io.biplane.runner.swarm.Swarm
@import java.util.List
@param SwarmPage page
@param String verdict
@param List<String> missed
!{var swarm = page.swarm(); var failures = swarm.failures(); var worst = swarm.worst(SwarmPage.WORST_COUNT);}
!{var colour = verdict.equals("HELD") ? "" : verdict.equals("BROKEN") || verdict.equals("DIVERGED") ? " failed" : " inconclusive";}
@template.page.Page(title = "Swarm of " + swarm.runs().size() + " runs", rules = @`
p:empty{display:none}th.fault{writing-mode:sideways-lr;vertical-align:middle}.counts td.n,th.fault{padding:3px 4px}
@media screen and (max-width:760px){.cards.counts td.n{display:inline-block;margin:0 6px 2px 0}.counts td:first-child{font-weight:bold}}
`, body = @`
<p class="verdict${colour}"><b>${verdict}</b> ${page.counts()}</p>
@if(!missed.isEmpty())
  <p>Too little coverage:</p><ul>@for(var floor : missed)<li>${page.withOwnCommands(floor)}</li>@endfor</ul>
@endif
@if(!worst.isEmpty())
  !{var run = worst.getFirst(); var outage = run.run().filter(whole -> !whole.isStopped() && whole.outageNanos() > 0);}
  <p><b>Worst seed: @template.swarm.Seed(swarm, run)</b>, ${SwarmPage.word(run.verdict())}${FailureWords.worstOf(run).map(text -> ": " + text).orElse("")}${outage.map(whole -> Html.format("; longest outage %.1f s", whole.outageNanos() / 1e9)).orElse("")}.
  Replay it with @template.page.Command(SwarmFiles.replayCommand(swarm, run))</p>
@endif
<p class="meta">Run the commands in this page's folder.<br>seeds ${swarm.seeds()} · build ${swarm.files().getFirst().header().buildId()} ·
<a href="results.jsonl">every run</a> · <a href="seeds.tsv">as a table</a> · <a href="summary.json">these figures as JSON</a></p>
<nav>@if(!failures.isEmpty())<a href="#failures">Failures</a>@endif<a href="#distributions">Distributions</a><a href="#worst">Worst seeds</a>
<a href="#verdicts">What the verdicts mean</a><a href="#coverage">Coverage</a></nav>
@if(!failures.isEmpty())
  <h2 id="failures">Failures</h2>
  <div class="wide"><table class="cards"><tr><th>failure</th><th class="n">runs</th><th>seeds</th><th>replay command of the first</th></tr>
  @for(var failure : failures.keySet())
    @for(var runs : swarm.byFile(failures.get(failure)))
      !{var variants = String.join("; ", runs.stream().flatMap(run -> run.brokenVariants().stream()).distinct().toList());}
      !{var words = swarm.prefixOf(swarm.file(runs.getFirst())) + FailureWords.of(failure, runs) + (variants.isEmpty() ? "" : ", with " + variants);}
      <tr><td class="broken">${words}@for(var other : Swarm.alsoBroken(runs).entrySet())<br>also failed, in ${other.getValue()}: ${FailureWords.of(other.getKey(), runs)}@endfor</td>
      <td class="n" data-head="runs">${runs.size()}</td>
      <td data-head="seeds">@for(int i = 0; i < Math.min(runs.size(), SwarmPage.SEEDS_NAMED_MAX); i++)${i == 0 ? "" : ", "}@template.swarm.Seed(swarm, runs.get(i))${SwarmPage.mark(runs.get(i))}@endfor${runs.size() > SwarmPage.SEEDS_NAMED_MAX ? ", …" : ""}</td>
      <td>@template.page.Command(SwarmFiles.replayCommand(swarm, runs.getFirst()))</td></tr>
    @endfor
  @endfor
  </table></div>
  !{var marks = failures.values().stream().flatMap(List::stream).map(SwarmPage::mark).toList();}
  <p>Each failure was rerun in a separate process; its seed links to that report.
  @if(marks.contains("*"))* The rerun diverged. This is a simulator bug. @endif
  @if(marks.contains("?"))? It was not rerun.@endif</p>
  @for(var one : failures.entrySet())
    <p>${page.shared("those that failed " + FailureWords.of(one.getKey(), one.getValue()), one.getValue())}</p>
  @endfor
@endif
<h2 id="distributions">Distributions</h2>
@for(int i = 0; i < swarm.files().size(); i++)
  !{var sweep = swarm.sweep(swarm.files().get(i));}
  @if(!sweep.runs().isEmpty())
    <p><a href="${Svg.href(SwarmFiles.folderOf(swarm, i))}/summary.html">All measures of ${swarm.files().get(i).path()}</a></p>
  @endif
  @if(swarm.files().size() <= SwarmPage.CHARTS_MAX && sweep.runs().stream().anyMatch(run -> run.outageNanos() > 0))
    @template.page.FittedChart(new TimeAxis(0), frame -> OutagePicture.draw(sweep, frame))
  @endif
@endfor
!{var phases = swarm.outages();}
@if(!phases.isEmpty())
  <h3>Outages by phase</h3>
  <p>Runs by the longest time in which a load had no answer. An outage counts in each phase with the part that lies there,
  and for each of several faults at once.</p>
  <div class="wide"><table class="cards"><tr><th>phase</th><th>$unsafe{OutageTable.bins()}</th><th class="n">longest</th><th>replay command</th></tr>
  @for(var phase : phases)
    <tr><td>${phase.phase()}</td><td>$unsafe{OutageTable.histogram(phase)}<div class="for-narrow" hidden>$unsafe{OutageTable.bins()}</div></td>
    <td class="n" data-head="longest">${phase.longestNanos() > 0 ? Durations.exact(phase.longestNanos()) : "none"}</td>
    <td>@if(phase.longestNanos() > 0)@template.page.Command(SwarmFiles.replayCommand(swarm, phase.longest()))@endif</td></tr>
  @endfor
  </table></div>
@endif
<h2 id="worst">Worst seeds</h2>
<div class="wide"><table class="cards"><tr><th class="n">seed</th><th>verdict</th><th class="n">longest outage</th><th>faults</th><th>replay command</th></tr>
@for(var run : worst)
  !{var outage = run.run().filter(whole -> !whole.isStopped()).map(whole -> Html.format("%.3f s", whole.outageNanos() / 1e9));}
  <tr><td class="n" data-head="seed">@template.swarm.Seed(swarm, run)</td><td>${SwarmPage.word(run.verdict())}</td><td class="n" data-head="longest outage">${outage.orElse("it has not ended")}</td>
  <td data-head="faults">${RunLines.faults(run.reach().faults())}</td><td>@template.page.Command(SwarmFiles.replayCommand(swarm, run))</td></tr>
@endfor
</table></div>
<p>${page.shared("these", worst)}</p>
<h2 id="verdicts">Verdicts</h2>
<dl><dt>held</dt><dd>The run passed, a fault took effect (if the file has any), and operations were acknowledged.</dd>
<dt>vacuous</dt><dd>Nothing failed, but the run shows nothing: no fault took effect, or no operation was acknowledged.</dd>
<dt>ran out</dt><dd>Undecided: <code>--seed-budget</code> ended the run, or a check or threshold was inconclusive.</dd>
<dt>broken</dt><dd>A check, threshold or invariant failed.</dd></dl>
@template.sweep.Shares("verdict", "runs", page.verdicts())
@if(swarm.exploring() > 0)
  <p>${swarm.exploring()} runs reused the choices of earlier runs that reached new coverage, so the shares describe only this swarm.</p>
@endif
@template.swarm.Coverage(page)
`)
