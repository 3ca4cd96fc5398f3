@import io.barnabas.console.integration.SubjectPage
@import io.barnabas.console.integration.TopicSubjects
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@param Frame frame
@param TopicSubjects page
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = frame.title(), current = TopicTab.SCHEMA)
  @if(!page.problem().isEmpty())
    <article class="problem">${page.problem()}</article>
  @elseif(page.subjects().isEmpty())
    <div class="empty">
      <p>The schema registry has neither <code>${frame.title()}-value</code> nor <code>${frame.title()}-key</code>.</p>
      @if(frame.hasActions() && frame.user().isAdministrator())
        <a class="button" href="/schemas?register=${frame.title()}-value">@template.icon(name = "add")Register a schema</a>
      @endif
    </div>
  @endif
  <div class="columns">
    @for(var latest : page.subjects())
      <section>
        <div class="title">
          <h2>${latest.subject()} <mark class="neutral">${latest.version().type()}</mark> <small>version ${latest.version().number()}, id ${latest.version().id()}</small></h2>
          <a class="button" href="${SubjectPage.address(latest.subject(), "")}">All versions<span class="unseen"> of ${latest.subject()}</span></a>
        </div>
        <pre><code class="${latest.version().type().equals("PROTOBUF") ? null : "json"}">${latest.version().text()}</code></pre>
      </section>
    @endfor
  </div>
`)
