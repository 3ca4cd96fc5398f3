@import io.barnabas.console.audit.AuditPage.Query
@import io.barnabas.console.audit.AuditRow
@import io.barnabas.console.page.Format
@param AuditRow row
!{String details = row.details();}
<tr>
  <td class="short"><time class="utc" datetime="${row.get("time")}">${row.time()}</time></td>
  <td class="text">${row.get("user")} <br><small>${row.get("address")}@if(!row.get("clientId").isEmpty()), client ${row.get("clientId")}@endif</small></td>
  <td>${row.get("operation")}@if(row.get("type").equals("summary")) <br><small>summary</small>@endif</td>
  <td class="text"><small>${row.get("resourceType")}</small> ${row.get("resource")}</td>
  <td><mark class="${row.get("result").equals("OK") ? "good" : "bad"}">${row.get("result")}</mark>@if(!row.get("count").equals("1")) <br><small>${row.get("count")} times</small>@endif</td>
  <td class="text">
    @if(details.length() <= 300)
      <small>${details}</small>
    @else
      <details><summary><small>${Format.cut(details, 100)}</small></summary><small>${details}</small></details>
    @endif
    @if(row.claimsConsole())
      <small><a href="${Query.actionOf(row)}">Find the console's user</a></small>
    @elseif(!row.requests().isEmpty())
      <details>
        <summary><small>Sent as ${row.senders()}</small></summary>
        @for(var request : row.requests())
          <p><small>${request.get("resourceType")} ${request.get("resource")}: ${request.get("result")} on broker ${request.get("broker")}. ${request.details()}</small></p>
        @endfor
      </details>
    @endif
  </td>
  <td class="number">${row.get("broker")}</td>
</tr>
