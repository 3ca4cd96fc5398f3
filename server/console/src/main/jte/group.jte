@import io.barnabas.console.history.History
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.groups.GroupPage.Group
@param Frame frame
@param Group page
!{boolean share = page.type().equals("share");}
!{boolean hasTargets = page.type().equals("consumer");}
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="${page.address()}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <div class="title">
      <h1>${share ? "Share" : "Consumer"} group ${page.id()}</h1>
      @if(!page.resetTopics().isEmpty())
        <details class="form" id="reset" hx-preserve>
          <summary>Reset offsets</summary>
          <form action="/actions/offsets">
            <input type="hidden" name="group" value="${page.id()}">
            <label>Topic <input name="topic" list="topics" placeholder="all"></label>
            <datalist id="topics">
              @for(var topic : page.resetTopics())
                <option value="${topic}"></option>
              @endfor
            </datalist>
            <label>Partition <input name="partition" type="number" min="0" placeholder="all"></label>
            <label class="long">Continue with
              <select name="to">
                <option value="">a time or an offset</option>
                <option value="earliest">the oldest messages</option>
                <option value="latest">new messages only</option>
              </select>
            </label>
            <label class="long"><span class="utc">Time (UTC)</span> <input name="time" type="datetime-local" step="1"></label>
            <label>Offset <input name="offset" type="number" min="0"></label>
            <button>Preview</button>
          </form>
        </details>
      @endif
      @if(page.canBeDeleted())
        <form action="/actions/delete-group">
          <input type="hidden" name="group" value="${page.id()}">
          <button class="destructive" aria-label="Delete the group">Delete</button>
        </form>
      @endif
    </div>
    @if(!page.explanation().isEmpty())
      <p>${page.explanation()}</p>
    @endif
    @if(!page.whyNoReset().isEmpty())
      <p><small>${page.whyNoReset()}</small></p>
    @endif
    @if(!page.state().equals("Dead"))
      <dl class="facts">
        <div><dt>Type</dt><dd>${page.type()}</dd></div>
        <div><dt>State</dt><dd>${page.state()}</dd></div>
        <div><dt>Lag</dt><dd>${page.lag().text()}<small>messages</small></dd></div>
        <div><dt>Time lag</dt><dd>${page.timeLag().isEmpty() ? "unknown" : page.timeLag()}<small>oldest unread message</small></dd></div>
        <div><dt>Members</dt><dd>${page.memberCount()}</dd></div>
        <div><dt>Coordinator</dt><dd>Broker ${page.coordinator()}</dd></div>
      </dl>
      @if(!page.withoutCommit().isEmpty())
        <p><mark>Incomplete</mark> ${page.withoutCommit()}</p>
      @endif
      <%-- One text for both causes, so that it does not tell whether the group reads hidden topics. --%>
      @if(page.lags() == null || page.lags().names().isEmpty())
        <p class="empty">There is no graph of this group yet. The ${History.GROUPS} groups that lag most get a value once a minute.@if(!frame.user().isAdministrator()) You need Describe on all topics of a group to see its graph.@endif</p>
      @else
        <%-- The id changes with each sample. Until then a refresh keeps the graph, and the values under the mouse. --%>
        <div id="lag-${page.lags().points().get(page.lags().points().size() - 1).timeMs()}" hx-preserve>
          @template.graph(graph = page.lags(), title = "Lag in all topics, messages")
        </div>
      @endif
    @endif
    @if(!page.members().isEmpty())
      <h2>Members</h2>
      <table>
        <thead><tr>
          @template.th(by = page.membersBy(), column = "client", title = "Client id")
          @template.th(by = page.membersBy(), column = "lag", title = "Lag")
          @template.th(by = page.membersBy(), column = "partitions", title = "Partitions")
          @if(hasTargets)
            @template.th(by = page.membersBy(), column = "target", title = "Target")
          @endif
          @template.th(by = page.membersBy(), column = "host", title = "Host")
          @template.th(by = page.membersBy(), column = "id", title = "Member id")
        </tr></thead>
        <tbody>
        @for(var member : page.members())
          <tr>
            <td>${member.clientId()}</td>
            <td class="number">${member.lag().text()}</td>
            <td class="text">${member.partitions()}</td>
            @if(hasTargets)
              <td class="text">${member.target()}</td>
            @endif
            <td>${member.host()}</td>
            <td class="text"><small>${member.id()}</small></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif
    @if(!page.partitions().rows().isEmpty())
      <h2>Partitions</h2>
      <table>
        <thead><tr>
          @template.th(by = page.partitionsBy(), column = "topic", title = "Topic")
          @template.th(by = page.partitionsBy(), column = "partition", title = "Partition")
          @template.th(by = page.partitionsBy(), column = "lag", title = "Lag")
          @template.th(by = page.partitionsBy(), column = "time", title = "Time lag")
          @template.th(by = page.partitionsBy(), column = "committed", title = share ? "Start offset" : "Committed")
          @template.th(by = page.partitionsBy(), column = "end", title = "End")
          @if(!share)
            @template.th(by = page.partitionsBy(), column = "client", title = "Client id")
          @endif
          <th><span class="unseen">Problem</span></th>
        </tr></thead>
        <tbody>
        @for(var partition : page.partitions().rows())
          <tr>
            <td>
              @if(partition.exists())
                <a href="/topic?name=${partition.topic()}">${partition.topic()}</a>
              @else
                ${partition.topic()}
              @endif
            </td>
            <td class="number">${partition.partition()}</td>
            <td class="number">${Format.known(partition.lag())}</td>
            <td class="number">${partition.timeLag().text()}</td>
            <td class="number">${Format.known(partition.committed())}</td>
            <td class="number">${Format.known(partition.end())}</td>
            @if(!share)
              <td class="text">${partition.reader()}</td>
            @endif
            <td>
              @if(!partition.problem().isEmpty())
                <mark>${partition.problem()}</mark>
              @endif
            </td>
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.partitions())
    @endif
    @if(!page.settings().isEmpty())
      <h2>Settings</h2>
      <table>
        <tbody>
        @for(var setting : page.settings())
          <tr><td>${setting.name()}</td><td>${setting.value() == null || setting.value().isEmpty() ? "none" : setting.value()}</td></tr>
        @endfor
        </tbody>
      </table>
    @endif
  </section>
`)
