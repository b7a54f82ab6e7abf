@import java.util.List
@param String title
@param String summary
@param List<String> faults
@param List<MatrixPage.Row> rows
!{var findings = rows.stream().flatMap(row -> row.entries().stream()).filter(MatrixPage.Entry::isFinding).count();}
@template.page.Page(title = title, rules = @`
td a{color:inherit}.summary{white-space:pre-line}td:first-child{min-width:280px}pre:target{outline:2px solid var(--link)}
pre{white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px;padding:8px 12px;background:var(--raised)}
`, body = @`
@if(findings == 0)
  <p class="verdict">No finding</p>
@else
  <p class="verdict failed">${findings} ${findings == 1 ? "point has" : "points have"} a finding</p>
@endif
<p class="summary">${String.join("\n", summary.lines().toList())}</p>
<div class="wide"><table><tr><th>Site</th>@for(var fault : faults)<th>${fault.replace("_", " ")}</th>@endfor</tr>
@for(var row : rows)
  <tr><td><b>${row.site()}</b>@for(var statement : row.statements())<br><code>${statement}</code>@endfor</td>
  @for(var fault : faults)
    !{var cell = row.entries().stream().filter(entry -> entry.fault().equals(fault)).toList();}
    !{var listed = cell.stream().anyMatch(MatrixPage.Entry::isListed) ? "unknown" : null;}
    <td class="${cell.stream().anyMatch(MatrixPage.Entry::isFinding) ? "broken errors" : listed}">
    @for(var entry : cell)<a href="#${row.site()}-${row.entries().indexOf(entry)}">${entry.label()}</a><br>@else–@endfor</td>
  @endfor
  </tr>
@endfor
</table></div>
@for(var row : rows)
  <h2 id="${row.site()}">${row.site()}</h2>
  @for(var entry : row.entries())
    <pre id="${row.site()}-${row.entries().indexOf(entry)}">${String.join("\n", entry.story().lines().toList()) + "\n"}</pre>
  @endfor
@endfor
`)
