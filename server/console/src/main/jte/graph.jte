@import io.barnabas.console.page.Graph
@param Graph graph
@param String title = null
<%-- With a title, all names share one graph. --%>
<table class="${title == null ? graph.classes() : "graph"}" data-unit="${graph.unit()}">
  <caption>${title == null ? graph.title() : title}</caption>
  <thead><tr><th>Time (UTC)</th>@for(var name : graph.names())<th class="number">@if(graph.isPerName())<a href="${graph.address(name)}">${name}</a>@else${name}@endif</th>@endfor</tr></thead>
  <tbody>
  @for(var point : graph.points())
    <tr><td><time datetime="${point.iso()}">${point.minute()}</time></td>@for(int i = 0; i < point.values().length; i++)<td class="number">${point.qualifier(i)}${Graph.text(point.values()[i])}</td>@endfor</tr>
  @endfor
  </tbody>
</table>
