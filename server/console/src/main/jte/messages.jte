@import io.barnabas.console.page.Frame
@import io.barnabas.console.messages.MessagesPage.Messages
@param Frame frame
@param Messages page
@template.layout(frame = frame, content = @`
  <h1><a href="/topic?name=${page.form().topic()}">${page.form().topic()}</a></h1>
  <form action="/messages">
    <input type="hidden" name="topic" value="${page.form().topic()}">
    <label>Partition <input name="partition" type="number" min="0" max="${page.form().lastPartition()}" value="${page.form().partition()}" placeholder="all"></label>
    <label>From offset <input name="offset" type="number" min="0" value="${page.form().offset()}" placeholder="latest"></label>
    <label>From time (UTC) <input name="time" type="datetime-local" step="1" value="${page.form().time()}"></label>
    <label>Key <input name="key" value="${page.form().key()}" placeholder="the exact key"></label>
    <label>Text <input name="text" type="search" value="${page.form().text()}" placeholder="anywhere in a message"></label>
    <div class="buttons">
      <button>Show</button>
      <button name="tail" value="0" class="plain">Live tail</button>
      <button name="download" value="true" class="plain" title="JSON lines, from the offset or time on, or else from the oldest message">Download</button>
    </div>
  </form>
  <h2>${page.title()}</h2>
  <div id="status">
    @for(var problem : page.problems())
      <p role="alert"><mark>${problem}</mark></p>
    @endfor
    @if(page.live() != null && page.live().next() == null)
      <p><mark>The tail has stopped after ten minutes.</mark></p>
    @elseif(page.live() != null)
      <p hx-get="${page.live().next()}" hx-trigger="every 1s" hx-select="#rows > tr" hx-target="#rows" hx-swap="afterbegin"
        hx-select-oob="#status">New messages appear at the top. "Show" stops the tail.</p>
    @endif
  </div>
  @if(page.rows().isEmpty() && page.live() == null)
    <p>No messages found.</p>
  @else
    <table class="messages">
      <thead><tr><th>Partition / offset</th><th>Key</th><th>Value</th></tr></thead>
      <tbody id="rows">
      @if(page.live() != null && page.live().hasGap())
        <tr><td colspan="3"><em>Messages were left out here. A tail shows up to 50 each second.</em></td></tr>
      @endif
      @for(var row : page.rows())
        <tr>
          <td><a href="${row.address()}">${row.partition()} / ${row.offset()}</a> <small>${row.time()}</small></td>
          @if(row.value() == null)
            <td colspan="2"><em>${row.note()}</em></td>
          @else
            <td>@template.field(field = row.key(), ifMissing = "no key")</td>
            <td>
              @if(row.hasMore())
                <details open="${page.isSingle()}">
                  <summary>@template.field(field = row.value(), ifMissing = "tombstone")</summary>
                  @template.fieldtext(title = "Key", field = row.key())
                  @for(var header : row.headers())
                    <p>Header <strong>${header.name()}</strong>: @template.field(field = header.value(), ifMissing = "null")</p>
                    @template.fieldtext(title = "", field = header.value())
                  @endfor
                  @template.fieldtext(title = "Value", field = row.value())
                </details>
              @else
                @template.field(field = row.value(), ifMissing = "tombstone")
              @endif
              @if(!row.note().isEmpty())
                <small>${row.note()}</small>
              @endif
            </td>
          @endif
        </tr>
      @endfor
      </tbody>
    </table>
  @endif
  <p>
    <small>${page.summary()}</small>
    @if(page.next() != null)
      <a href="${page.next()}">${page.nextTitle()}</a>
    @endif
  </p>
  @if(page.hasActions())
    @template.send(page = page)
  @endif
`)
