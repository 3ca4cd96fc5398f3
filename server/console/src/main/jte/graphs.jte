@import io.barnabas.console.page.Frame
@import io.barnabas.console.history.GraphsPage.Graphs
@param Frame frame
@param Graphs page
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="/graphs?hours=${page.hours()}" hx-trigger="every 60s" hx-select="#live" hx-swap="outerHTML">
    <h1>Graphs</h1>
    <nav aria-label="Period">
      @for(var hours : page.choices())
        <a href="/graphs?hours=${hours}" aria-current="${hours == page.hours() ? "true" : "false"}">${hours == 1 ? "Last hour" : "Last " + hours + " hours"}</a>
      @endfor
    </nav>
    @if(page.cluster().get(0).points().isEmpty())
      <p>There are no values yet. The first ones come some seconds after the start of this broker, and then one each minute.</p>
    @else
      <div class="graphs">
        @for(var graph : page.cluster())
          @template.graph(graph = graph)
        @endfor
      </div>
      <h2>Busiest topics</h2>
      @if(page.topics().names().isEmpty())
        <p>No topic got messages in this time.</p>
      @else
        @template.graph(graph = page.topics())
      @endif
      <h2>Consumer groups that are behind</h2>
      @if(page.groups().names().isEmpty())
        <p>All consumer groups were up to date.</p>
      @else
        @template.graph(graph = page.groups())
      @endif
    @endif
  </section>
`)
