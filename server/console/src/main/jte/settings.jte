@import io.barnabas.console.page.Frame
@import io.barnabas.console.settings.SettingsPages.Content
@import io.barnabas.console.settings.SettingsPages.Tab
@param Frame frame
@param Content page
@template.layout(frame = frame, content = @`
  <h1>${page.tab().title}</h1>
  <nav aria-label="Settings">
    @for(var tab : Tab.values())
      <a href="${tab.path}" aria-current="${tab == page.tab() ? "true" : "false"}">${tab.title}</a>
    @endfor
  </nav>
  @if(page.tab() == Tab.BROKERS)
    <nav aria-label="Brokers">
      @for(int id : page.brokers())
        <a href="/settings?broker=${id}" aria-current="${id == page.broker() ? "true" : "false"}">Broker ${id}</a>
      @endfor
    </nav>
  @endif
  @if(!page.problem().isEmpty())
    <article class="problem">${page.problem()}</article>
  @endif
  @if(!page.columns().isEmpty())
    <form role="search" action="${page.tab().path}">
      <input type="search" name="search" value="${page.search()}" placeholder="Part of any column" aria-label="Part of any column">
      @if(page.tab() == Tab.BROKERS)
        <input type="hidden" name="broker" value="${page.broker()}">
      @endif
      <button>Search</button>
    </form>
    @if(page.rows().rows().isEmpty())
      <p>${page.search().isEmpty() ? "There are none." : "Nothing was found."}</p>
    @else
      <table class="texts">
        <thead><tr>@for(var column : page.columns())<th>${column}</th>@endfor</tr></thead>
        <tbody>
        @for(var row : page.rows().rows())
          <tr>@for(var cell : row)<td>${cell}</td>@endfor</tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.rows())
    @endif
  @endif
`)
