@import gg.jte.Content
@import io.barnabas.console.overview.Overview.Ranked
@import java.util.List
@param List<Ranked> rows
@param String name
@param String value
<%-- Shown if there are no rows. --%>
@param Content empty
@if(rows.isEmpty())
  <div class="empty">${empty}</div>
@else
  <table class="ranking">
    <thead><tr><th>${name}</th><th>Last hour</th><th class="number">${value}</th></tr></thead>
    <tbody>
    @for(var row : rows)
      <tr>
        <td><a href="${row.address()}" title="${row.name()}">${row.name()}</a></td>
        <td>@if(!row.sparkline().isEmpty())<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><polygon points="${row.area()}"></polygon><polyline points="${row.sparkline()}" stroke-dasharray="${row.isLowerLimit() ? "4 3" : null}"></polyline></svg>@endif</td>
        <td class="number">${row.value()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
@endif
