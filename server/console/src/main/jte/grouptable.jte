@import io.barnabas.console.groups.GroupTable.Row
@import io.barnabas.console.page.Sorting
@import java.util.List
@param List<Row> rows
@param Sorting<?> by
<table>
  <thead><tr>
    @template.th(by = by, column = "name", title = "Group")
    @template.th(by = by, column = "lag", title = "Lag")
    @template.th(by = by, column = "time", title = "Time lag")
    @template.th(by = by, column = "members", title = "Members")
    @template.th(by = by, column = "state", title = "State")
    @template.th(by = by, column = "type", title = "Type")
  </tr></thead>
  <tbody>
  @for(var group : rows)
    <tr>
      <td><a href="${group.address()}">${group.id()}</a></td>
      <td class="number">${group.lag().text()}@if(!group.lag().note().isEmpty())<br><mark>${group.lag().note()}</mark>@endif</td>
      <td class="number">${group.timeLag().text()}</td>
      <td class="number">${group.members()}</td>
      <td>
        <mark class="${group.state().equals("Stable") ? "good" : group.state().matches("Empty|Dead") ? "neutral" : null}">${group.state()}</mark>
      </td>
      <td>${group.type()}</td>
    </tr>
  @endfor
  </tbody>
</table>
