@import io.barnabas.console.overview.OverviewPage.Overview
@import io.barnabas.console.page.Frame
@param Frame frame
@param Overview page
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="/" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <h1>Cluster</h1>
    <dl class="facts">
      @for(var fact : page.facts())
        <div>
          <dt>${fact.name()}</dt>
          <dd>
            ${fact.value()}
            @if(fact.isBad())
              <small><mark class="bad">${fact.details().isEmpty() ? "see below" : fact.details()}</mark></small>
            @else
              <small>${fact.details()}</small>
            @endif
          </dd>
        </div>
      @endfor
    </dl>
    @if(page.problems().isEmpty())
      <p><mark class="good">No problems</mark> All partitions have a leader that answers, and all their replicas.</p>
    @else
      <h2>${page.problems().size() == 1 ? "1 problem" : page.problems().size() + " problems"}</h2>
      @for(var problem : page.problems())
        <article class="${problem.isSevere() ? "problem bad" : "problem"}">
          <h3>${problem.title()}</h3>
          <p>${problem.explanation()}</p>
          @if(!problem.command().isEmpty())
            <pre><code>${problem.command()}</code></pre>
          @endif
        </article>
      @endfor
    @endif
  </section>
  <section id="throughput" hx-get="/" hx-trigger="every 60s" hx-select="#throughput" hx-swap="outerHTML">
    @if(!page.messages().points().isEmpty())
      @template.graph(graph = page.messages())
      <p><a href="/graphs">All graphs</a></p>
    @endif
  </section>
`)
