@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@import io.barnabas.console.topics.ConsumersTab.Consumers
@param Frame frame
@param Consumers page
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = frame.title(), current = TopicTab.CONSUMERS)
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    @for(var problem : page.problems())
      <article class="problem">${problem}</article>
    @endfor
    @if(page.rows().isEmpty())
      <p class="empty">No group was found that reads this topic.</p>
    @else
      @template.grouptable(rows = page.rows(), by = page.by())
      <p><small>The table counts only the lag in this topic.</small></p>
    @endif
    @if(!page.lags().names().isEmpty())
      @template.graph(graph = page.lags(), title = "Lag of these groups in all their topics, messages")
    @endif
  </section>
`)
