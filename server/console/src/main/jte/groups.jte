@import io.barnabas.console.page.Frame
@import io.barnabas.console.groups.GroupsPage.Groups
@param Frame frame
@param Groups page
@template.layout(frame = frame, content = @`
  <h1>Consumer groups</h1>
  <form role="search" action="/groups">
    <input type="search" name="search" value="${page.search()}" placeholder="Part of the name" aria-label="Part of the name">
    <input type="hidden" name="state" value="${page.state()}">
    <button>Search</button>
  </form>
  <section id="live" hx-get="${page.address()}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    @for(var problem : page.problems())
      <article class="problem">${problem}</article>
    @endfor
    <p>
      @for(var state : page.states())
        <a href="${state.address()}" aria-current="${state.isSelected() ? "true" : "false"}">${state.state()}</a> ${state.count()}
      @endfor
    </p>
    @template.grouptable(rows = page.rows().rows())
    @template.paging(slice = page.rows())
  </section>
`)
