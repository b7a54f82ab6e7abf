@import io.biplane.runner.cone.SpaceTime
@import java.util.List
@param String heading
@param SpaceTime picture
@param List<String> words
!{var isViolation = picture.marks().stream().anyMatch(mark -> mark.kind() == SpaceTime.Kind.VIOLATION);}
@template.page.Page(title = heading, body = @`
<p class="${isViolation ? "bad" : null}">${picture.title()}</p>
@for(var each : words)<p>${each}</p>@endfor
<div class="wide">$unsafe{ConePicture.draw(picture)}</div>
@for(var each : picture.leftOut())<p>Left out: ${each}.</p>@endfor
<p>Time runs downwards. A blue arrow is a message from sending to arrival; a dashed one was lost. Point at an arrow for details.
Each message was caused by the last one that arrived at its sender, unless brackets name another cause.
A square marks an earlier durable write. Diamonds are state changes, and orange ones are a client's.
Grey bars skip time without relevant events, and show what was awaited and how many other messages were sent.</p>
`)
