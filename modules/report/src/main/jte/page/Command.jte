@param String command
<%-- A line breaks between options, and inside one only if it is longer than the line. --%>
!{var parts = command.split(" (?=--)");}
<code>${parts[0]}@for(int i = 1; i < parts.length; i++) <span>${parts[i]}</span>@endfor</code>