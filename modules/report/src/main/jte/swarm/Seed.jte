@import io.biplane.report.svg.Svg
@import io.biplane.runner.swarm.Swarm
@import io.biplane.runner.swarm.SwarmRun
@param Swarm swarm
@param SwarmRun run
@if(run.verdict() == SwarmRun.Verdict.BROKEN && run.confirmation() != SwarmRun.Confirmation.MISSING)<a href="${Svg.href(swarm.storeOf(run) + "/latest/report.html")}">${run.seed()}</a>@else${run.seed()}@endif