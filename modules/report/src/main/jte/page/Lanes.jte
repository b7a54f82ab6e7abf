@import io.biplane.report.picture.LanePicture
@import io.biplane.report.picture.TimeAxis
@import io.biplane.runner.api.VariantResult
@import io.biplane.testbed.result.Lane
@param VariantResult variant
@param TimeAxis axis
@param Lane.Kind kind
@param String title
!{var all = variant.course().lanes().stream().filter(lane -> lane.kind() == kind).toList();}
!{var eventful = all.stream().filter(lane -> LanePicture.isEventful(lane, axis.endNanos())).toList();}
!{var still = all.stream().filter(lane -> !eventful.contains(lane)).toList();}
@if(!all.isEmpty())<h3>${title}</h3>@endif
@if(!eventful.isEmpty())
  @template.page.Chart(LanePicture.draw(title, eventful, variant, axis))
@endif
@if(!still.isEmpty())<p class="meta">Unchanged: ${ReportPage.unchanged(still)}.</p>@endif
