@import io.barnabas.common.acl.AclOperation
@import io.barnabas.console.messages.MessagesPage.Messages
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@param Frame frame
@param Messages page
!{boolean maySend = frame.offersForSomeTopic(AclOperation.WRITE);}
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = page.form().topic(), current = TopicTab.MESSAGES, form = page.form())
  @if(!page.isSingle())
    @template.messageform(page = page, form = page.form())
  @endif
  <div class="title results">
    <h2 class="utc">${page.title().isEmpty() ? "No result" : page.title()}</h2>
    @template.messagestatus(page = page, progress = page.progress())
    @if(!page.isSingle())
      <nav class="choices" aria-label="Order">
        <a href="${page.form().from("").address()}" aria-current="${page.form().hasStart() || page.live() != null ? "false" : "true"}">Newest first</a>
        <a href="${(page.form().time().isEmpty() ? page.form().from("0") : page.form()).address()}" aria-current="${page.form().hasStart() ? "true" : "false"}">Oldest first</a>
        @if(page.live() == null)
          <button form="search" name="tail" value="0" class="plain">Live tail</button>
        @endif
      </nav>
    @endif
  </div>
  <div id="left-out">
    @if(page.leftOut() != null)
      <p>${page.leftOut().title()} <a href="${page.leftOut().address()}">Show them too</a></p>
    @endif
  </div>
  @if(page.live() != null)
    <%-- Each step adds to this list, because a note among the rows leaves a busy page within a second. --%>
    <div id="gaps" role="log" aria-label="Missed messages">
      @if(page.live().gap() != null)
        <p>@template.gap(gap = page.live().gap())</p>
      @endif
      @for(var loss : page.live().losses())
        <p>${loss}</p>
      @endfor
    </div>
  @endif
  @if(!page.rows().isEmpty() || page.hasMoreSteps())
    <table class="${page.live() == null ? "messages" : "messages tail"}">
      <thead><tr><th class="utc">Time (UTC)</th><th class="number">Partition</th><th class="number">Offset</th><th>Key</th>
        @for(var column : page.form().columns())
          <th class="field">${column}</th>
        @endfor
        <th>Value</th></tr></thead>
      <tbody id="rows">
      @if(page.live() != null && page.live().gap() != null)
        <tr><td colspan="${5 + page.form().columns().size()}" class="note">@template.gap(gap = page.live().gap())</td></tr>
      @endif
      @for(var row : page.rows())
        @template.message(row = row, form = page.form(), isSingle = page.isSingle(), hasActions = maySend, isLive = page.live() != null)
      @endfor
      </tbody>
    </table>
  @endif
  <div id="more">
    @if(page.next() != null)
      <p><a class="button" href="${page.next().address()}">${page.next().title()}</a></p>
    @elseif(page.title().isEmpty())
      <p class="empty">Correct the search, and start it again.</p>
    @elseif(page.live() == null && (page.progress() == null ? page.rows().isEmpty() : page.progress().found() == 0))
      <p class="empty">No ${page.leftOut() == null ? "" : "committed "}messages found.</p>
    @endif
  </div>
  @if(maySend && !page.isSingle() && page.live() == null && (!page.rows().isEmpty() || page.next() != null))
    @template.replay(form = page.form())
  @endif
`)
