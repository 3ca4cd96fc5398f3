@import io.barnabas.console.page.Frame
@import io.barnabas.console.groups.GroupsPage.Groups
@param Frame frame
@param Groups page
@template.layout(frame = frame, content = @`
  <h1>Consumer groups</h1>
  <form role="search" aria-label="Consumer groups" action="/groups">
    <input type="search" name="search" value="${page.search()}" placeholder="Part of the name" aria-label="Part of the name">
    <input type="hidden" name="state" value="${page.state()}">
    <button class="plain">Search</button>
  </form>
  <section id="live" hx-get="${page.address()}" hx-trigger="every ${page.refreshS()}s" hx-select="#live" hx-swap="outerHTML">
    @for(var problem : page.problems())
      <article class="problem">${problem}</article>
    @endfor
    <nav class="choices" aria-label="State">
      @for(var state : page.states())
        <a href="${state.address()}" aria-current="${state.isSelected() ? "true" : "false"}">${state.state()} <small>${state.count()}</small></a>
      @endfor
    </nav>
    @if(!page.rows().rows().isEmpty())
      @template.grouptable(rows = page.rows().rows(), by = page.by())
      @template.paging(slice = page.rows())
    @elseif(page.search().isEmpty() && page.state().isEmpty())
      <p class="empty">There are no consumer groups that you may see. A group appears when a consumer with a <code>group.id</code> subscribes to a topic.</p>
    @else
      <p class="empty">No group was found.</p>
    @endif
  </section>
`)
