@import io.biplane.report.picture.DistributionPicture
@import java.util.List
@param String title
@param String reading
@param String table
@param List<DistributionPage.Section> sections
@template.page.Page(title = title, body = @`
<p>${reading}</p>
@for(var section : sections)
  <h3>${section.title()}</h3>
  @template.page.Chart(DistributionPicture.draw(section.title(), section.curves()))
@endfor
<h2>The same in figures</h2>
<pre style="white-space:pre-wrap">${table}</pre>
`)
