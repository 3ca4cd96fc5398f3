@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.search.SearchPage.Results
@param Frame frame
@param Results page
@template.layout(frame = frame, content = @`
  <h1>Search@if(!page.text().isEmpty()) for ${page.text()}@endif</h1>
  <article id="results">
    @if(!page.first().isEmpty())
      <ul class="results">
        @for(var result : page.first())
          <li><a href="${result.address()}">@template.icon(name = result.section().icon())${result.name()} <small>${result.kind()}</small></a></li>
        @endfor
        @if(page.more() > 0)
          <li><small>And ${Format.count(page.more())} more. Type more of the name.</small></li>
        @endif
      </ul>
    @else
      <p class="empty">${page.text().isEmpty() ? "Type a part of a name." : "No topic, group or broker has this name."}</p>
    @endif
    @for(var problem : page.problems())
      <p class="empty">${problem}</p>
    @endfor
  </article>
`)
