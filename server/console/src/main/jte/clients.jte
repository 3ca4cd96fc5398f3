@import io.barnabas.console.clients.ClientsPage.Clients
@import io.barnabas.console.page.Frame
@import io.barnabas.feature.clients.ClientField
@import io.barnabas.feature.clients.ClientMeasure
@param Frame frame
@param Clients page
!{var query = page.query();}
@template.layout(frame = frame, content = @`
  <h1>Clients</h1>
  <nav class="tabs" aria-label="Lists">
    <a href="/clients" aria-current="${query.outdated() ? "false" : "true"}">By load</a>
    <a href="/clients?outdated=true" aria-current="${query.outdated() ? "true" : "false"}">Too old for Kafka 4</a>
  </nav>
  <form class="short" action="/clients">
    <label>Part of a name or topic <input type="search" name="search" value="${query.search()}"></label>
    <label>One row for each
      <select name="group">
        <option value="">Client</option>
        @for(var field : ClientField.values())
          <option value="${field.toString()}" selected="${field == query.group()}">${field.title()}</option>
        @endfor
      </select>
    </label>
    <input type="hidden" name="sort" value="${query.sort()}">
    @if(query.outdated())<input type="hidden" name="outdated" value="true">@endif
    <button class="plain">Show</button>
  </form>
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    @for(var warning : page.list().warnings())
      <p><mark>${warning}</mark></p>
    @endfor
    @if(page.rows().rows().isEmpty())
      <p class="empty">${query.outdated() && query.search().isEmpty() ? "No request was seen that Kafka 4 would refuse." : "No client was found."}</p>
    @else
      <table class="wide">
        <thead><tr>
          @for(var field : query.fields())
            @template.th(by = page.by(), column = field.toString(), title = field.title())
          @endfor
          @for(var measure : query.measures())
            @template.th(by = page.by(), column = measure.toString(), title = measure.title())
          @endfor
          @template.th(by = page.by(), column = "seen", title = "Seen")
          @if(query.outdated())
            @template.th(by = page.by(), column = "refused", title = "Refused")
          @endif
          @template.th(by = page.by(), column = "topics", title = "Topics")
        </tr></thead>
        <tbody>
        @for(var row : page.rows().rows())
          <tr>
            @for(var field : query.fields())<td class="text">${row.text(field)}</td>@endfor
            @for(var measure : query.measures())
              <td class="number">${row.text(measure)}@if(measure == ClientMeasure.ERRORS && row.lastError() != null) <small class="line">${row.lastError()}</small>@endif</td>
            @endfor
            <td class="number">${row.lastSeenText()}</td>
            @if(query.outdated())<td class="text">${row.outdatedText()}</td>@endif
            <td class="text">${row.topicsText(3)}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.rows())
    @endif
    @if(query.outdated())
      <p><small>${page.list().uptimeText()}</small></p>
    @else
      <p><small>Rates cover the last 5 to 10 seconds. Time is the brokers' processing time, without waits for records or replicas. Throttle is the last delay by a quota.</small></p>
    @endif
  </section>
`)
