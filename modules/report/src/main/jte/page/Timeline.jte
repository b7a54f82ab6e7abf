@import io.biplane.report.outline.Account
@import io.biplane.report.picture.TimeAxis
@import io.biplane.report.sequence.TrackOverview
@import io.biplane.report.sequence.TrackPicture
@import io.biplane.runner.api.RunResult
@param RunResult result
@param Account account
!{var variant = account.variant(); var overview = new TrackOverview(variant); var outage = overview.outage();}
@template.page.Page(title = result.header().first().heading().title() + account.label(" · ", ""), rules = @`
.key svg{display:inline}.key span{white-space:nowrap;margin-right:12px}.tracks{overflow:auto;max-height:85vh}.tracks svg{max-width:none}
`, body = @`
<p>${outage.map(one -> "The longest outage: " + account.words(one)).orElse("The run had no outage")}. Each row is a client, and each bar an operation.</p>
@template.page.FittedChart(new TimeAxis(variant.trace().endedAtNanos()), overview::draw)
<p class="key">
<span><svg width="14" height="14"><rect width="14" height="14" fill="#6db6fe"/></svg> ok</span>
<span><svg width="14" height="14"><rect width="14" height="14" fill="#ffaa26"/></svg> ▲ unknown: may have happened</span>
<span><svg width="14" height="14"><rect width="14" height="14" fill="#feb5da"/></svg> ◆ failed: certainly did not happen</span>
<span><svg width="14" height="14"><rect width="14" height="14" fill="#e5e8eb"/></svg> a step of the timeline</span>
</p>
@if(outage.isPresent())<p>${Account.why(outage.get().chain())}</p>@endif
<details><summary>Single operations with their values</summary>
<p>Each column is a client, and time runs downwards. A box lasts from the request to the answer; point at it for details.
Only the moments around steps and around failed or slow operations are drawn. history.jsonl has every operation.</p>
<div class="tracks">$unsafe{TrackPicture.draw(variant)}</div></details>
`)
