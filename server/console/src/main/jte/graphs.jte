@import io.barnabas.console.page.Frame
@import io.barnabas.console.history.GraphsPage.Graphs
@param Frame frame
@param Graphs page
!{int points = page.topics().points().size();}
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="/graphs?hours=${page.hours()}" hx-trigger="every ${points < 30 ? 10 : 60}s" hx-select="#live" hx-swap="outerHTML">
    <div class="title">
      <h1>Graphs</h1>
      <nav class="choices" aria-label="Period">
        @for(var hours : page.choices())
          <a href="/graphs?hours=${hours}" aria-current="${hours == page.hours() ? "true" : "false"}">${hours == 1 ? "Last hour" : "Last " + hours + " hours"}</a>
        @endfor
      </nav>
    </div>
    @if(points == 0)
      <p class="empty">There are no values yet. The graphs begin a few seconds after this broker has seen a topic.</p>
    @else
      <h2>Load</h2>
      @if(!page.missing().isEmpty())
        <p><mark>Incomplete</mark> <span class="utc">${page.missing()}</span></p>
      @endif
      <div class="graphs pairs">
        @for(var graph : page.load())
          @template.graph(graph = graph)
        @endfor
      </div>
      <h2>Health</h2>
      <div class="graphs pairs">
        @for(var graph : page.health())
          @template.graph(graph = graph)
        @endfor
      </div>
      <h2>Busiest topics</h2>
      @if(page.topics().names().isEmpty())
        <p class="empty">No topic got messages in this time.</p>
      @else
        @template.graph(graph = page.topics())
      @endif
      <h2>Groups that lag most</h2>
      @if(page.groups().names().isEmpty())
        <p class="empty">No consumer group was known to be behind in this time.</p>
      @else
        @template.graph(graph = page.groups())
      @endif
      <p><small>This broker keeps the values in its memory, so they begin at its start. A point that stands for several minutes shows their peak.</small></p>
    @endif
  </section>
`)
