@import io.barnabas.console.integration.SubjectPage
@import io.barnabas.console.integration.SubjectPage.Subject
@import io.barnabas.console.page.Frame
@param Frame frame
@param Subject page
!{var shown = page.shown();}
@template.layout(frame = frame, content = @`
  <div class="title">
    <h1>${page.name()}</h1>
    @if(shown != null && frame.hasActions() && frame.user().isAdministrator())
      <details class="form">
        <summary>@template.icon(name = "add")New version</summary>
        @template.schemaform(subject = page.name(), type = shown.type(), text = shown.text())
      </details>
    @endif
  </div>
  @if(shown == null)
    <article class="problem">${page.problem()}</article>
  @else
    <dl class="facts">
      <div><dt>Type</dt><dd>${shown.type()}</dd></div>
      <div><dt>Id</dt><dd>${shown.id()}</dd></div>
      <div><dt>Compatibility</dt><dd>${page.compatibility()}</dd></div>
    </dl>
    <nav class="choices" aria-label="Versions">
      @for(var version : page.versions())
        <a href="${SubjectPage.address(page.name(), version)}" aria-current="${version.equals(shown.number()) ? "true" : "false"}">Version ${version}</a>
      @endfor
    </nav>
    <div class="columns">
      <section>
        <h2>Schema</h2>
        @template.references(schema = shown)
        <pre><code class="${shown.type().equals("PROTOBUF") ? null : "json"}">${shown.text()}</code></pre>
      </section>
      @if(page.previous() != null)
        <section>
          <h2>Changes since version ${page.previous()}</h2>
          @template.diff(lines = page.changes())
        </section>
      @endif
    </div>
  @endif
`)
