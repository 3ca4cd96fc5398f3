@import io.barnabas.console.groups.GroupTable.Row
@import java.util.List
@param List<Row> rows
<table>
  <thead><tr><th>Group</th><th class="number">Lag</th><th class="number">Time lag</th><th class="number">Members</th><th>State</th><th>Type</th></tr></thead>
  <tbody>
  @for(var group : rows)
    <tr>
      <td><a href="${group.address()}">${group.id()}</a></td>
      <td class="number">${group.lag()}</td>
      <td class="number">${group.timeLag()}</td>
      <td class="number">${group.members()}</td>
      <td>
        @if(group.state().matches(".*Rebalance|Assigning|Reconciling"))
          <mark>${group.state()}</mark>
        @else
          ${group.state()}
        @endif
      </td>
      <td>${group.type()}</td>
    </tr>
  @endfor
  </tbody>
</table>
