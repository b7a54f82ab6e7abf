@import io.biplane.report.picture.TimeAxis
@import java.util.function.Function
@param TimeAxis axis
@param Function<TimeAxis, String> draw
<%-- A chart drawn once for wide and once for narrow screens, so that it never scrolls. --%>
<div class="for-wide">$unsafe{draw.apply(axis)}</div>
<div class="for-narrow" hidden>$unsafe{draw.apply(axis.narrow())}</div>
