@import io.barnabas.console.audit.AuditPage.Audit
@import io.barnabas.console.audit.AuditPage.Query
@import io.barnabas.console.page.Frame
@import io.barnabas.feature.audit.AuditQuery
@param Frame frame
@param Audit page
!{Query query = page.query();}
@template.layout(frame = frame, content = @`
  <h1>Audit log</h1>
  @if(!page.warnings().isEmpty())
    <article class="problem">
      <h2>Events may be missing</h2>
      @for(var warning : page.warnings())
        <p>${warning}</p>
      @endfor
    </article>
  @endif
  @if(!page.isOn())
    <p class="empty">No broker reports an audit log. To record changes, denials and failed logins, set <code>barnabas.audit.log.dir</code> in <code>server.properties</code>.</p>
  @elseif(!page.maySeeEntries())
    <p class="empty">The audit log is on. Its entries are only for users with the permission Alter on the cluster.</p>
  @else
    <form role="search" aria-label="Audit log" action="/audit">
      <input type="search" name="search" value="${query.search()}" maxlength="${AuditQuery.MAX_SEARCH_CHARS}" placeholder="User, topic, operation or date" aria-label="User, topic, operation or date">
      <input type="hidden" name="kind" value="${query.kind()}">
      <button class="plain">Search</button>
    </form>
    <nav class="choices" aria-label="Kind">
      <a href="${query.newest("")}" aria-current="${query.kind().isEmpty() ? "true" : "false"}">All</a>
      <a href="${query.newest("changes")}" aria-current="${query.kind().equals("changes") ? "true" : "false"}">Changes</a>
      <a href="${query.newest("refusals")}" aria-current="${query.kind().equals("refusals") ? "true" : "false"}">Refusals</a>
    </nav>
    <section id="entries">
      @if(page.rows().isEmpty())
        <p class="empty">No entry was found.</p>
      @else
        <table class="wide audit">
          <thead><tr><th class="utc">Time (UTC)</th><th>User</th><th>Operation</th><th>Resource</th><th>Result</th><th>Details</th><th class="number">Broker</th></tr></thead>
          <tbody>
          @for(var row : page.rows())
            @template.auditrow(row = row)
          @endfor
          </tbody>
        </table>
      @endif
    </section>
    @if(page.older() != null || !query.before().isEmpty())
      <p class="paging">
        @if(!query.before().isEmpty())<a class="button" href="${query.newest(query.kind())}">Newest</a>@endif
        @if(page.older() != null)<a class="button" href="${page.older()}">Older</a>@endif
      </p>
    @endif
    <p><small>A search finds the entries that have all its words, such as <code>delete orders</code>. Write <code>"orders"</code> for a whole name, and <code>2026-01-31</code> for a day in UTC.</small></p>
  @endif
`)
