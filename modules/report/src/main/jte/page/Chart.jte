@param String svg
<%-- A chart that keeps its text size on a narrow screen, and scrolls sideways there. --%>
<div class="chart">$unsafe{svg}</div>
