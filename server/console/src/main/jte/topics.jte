@import io.barnabas.console.cluster.TopicEncryption.State
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.topics.TopicsPage.Topics
@param Frame frame
@param Topics page
@template.layout(frame = frame, content = @`
  <h1>Topics</h1>
  <form role="search" action="/topics">
    <input type="search" name="search" value="${page.search()}" placeholder="Part of the name" aria-label="Part of the name">
    <input type="submit" value="Search">
  </form>
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    @if(page.isTroubledOnly())
      <p>Only topics with partitions that need attention. <a href="${page.other()}">Show all</a></p>
    @elseif(!page.troubled().isEmpty())
      <p><a href="${page.other()}"><mark>${page.troubled()}</mark></a></p>
    @endif
    <table>
      <thead><tr>
        <th>@if(page.byName() == null)Topic@else<a href="${page.byName()}">Topic</a>@endif</th>
        <th class="number">@if(page.bySize() == null)Size@else<a href="${page.bySize()}">Size</a>@endif</th>
        <th class="number">Rate</th>
        <th class="number">Messages</th>
        <th class="number">Partitions</th>
        <th class="number">Replicas</th>
      </tr></thead>
      <tbody>
      @for(var topic : page.rows().rows())
        <tr>
          <td>
            <a href="${topic.address()}">${topic.name()}</a>
            @if(topic.encrypted() == State.YES)
              <mark class="good">encrypted</mark>
            @elseif(topic.encrypted() == State.PARTLY)
              <mark>partly encrypted</mark>
            @endif
            @if(topic.tier() != null)
              <mark class="good">tiered: ${Format.bytes(topic.tier().remoteBytes())} remote</mark>
              @if(topic.tier().isStalled())
                <mark>copying is stalled</mark>
              @endif
            @endif
            @if(topic.health().leaderless() > 0)
              <mark class="bad">${topic.health().leaderless()} without a leader</mark>
            @endif
            @if(topic.health().underReplicated() > 0)
              <mark>${topic.health().underReplicated()} with missing replicas</mark>
            @endif
          </td>
          <td class="number">${topic.size()}</td>
          <td class="number">${topic.rate()}</td>
          <td class="number">${topic.records()}</td>
          <td class="number">${topic.partitions()}</td>
          <td class="number">${topic.replicas()}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @template.paging(slice = page.rows())
  </section>
`)
