@import io.barnabas.console.page.Frame
@import io.barnabas.console.groups.GroupPage.Group
@param Frame frame
@param Group page
!{boolean share = page.type().equals("share");}
!{boolean hasTargets = page.type().equals("consumer");}
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="${page.address()}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <h1>${share ? "Share" : "Consumer"} group ${page.id()}</h1>
    @if(!page.explanation().isEmpty())
      <p>${page.explanation()}</p>
    @endif
    <dl class="facts">
      <div><dt>Type</dt><dd>${page.type()}</dd></div>
      <div><dt>State</dt><dd>${page.state()}</dd></div>
      <div><dt>Lag</dt><dd>${page.lag()}<small>messages</small></dd></div>
      <div><dt>Time lag</dt><dd>${page.timeLag().isEmpty() ? "unknown" : page.timeLag()}<small>oldest unread message</small></dd></div>
      <div><dt>Members</dt><dd>${page.memberCount()}</dd></div>
      <div><dt>Coordinator</dt><dd>broker ${page.coordinator()}</dd></div>
    </dl>
    @if(!page.members().isEmpty())
      <h2>Members</h2>
      <table>
        <thead><tr>
          <th>Client id</th>
          <th class="number">Lag</th>
          <th>Partitions</th>
          @if(hasTargets)
            <th>Target</th>
          @endif
          <th>Host</th>
          <th>Member id</th>
        </tr></thead>
        <tbody>
        @for(var member : page.members())
          <tr>
            <td>${member.clientId()}</td>
            <td class="number">${member.lag()}</td>
            <td>${member.partitions()}</td>
            @if(hasTargets)
              <td>${member.target()}</td>
            @endif
            <td>${member.host()}</td>
            <td><small>${member.id()}</small></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif
    @if(!page.partitions().rows().isEmpty())
      <h2>Partitions</h2>
      <table>
        <thead><tr>
          <th><a href="${page.byPartition()}">Partition</a></th>
          <th class="number"><a href="${page.byLag()}">Lag</a></th>
          <th class="number">Time lag</th>
          <th class="number">${share ? "Start offset" : "Committed"}</th>
          <th class="number">End</th>
          <th>${share ? "" : "Client id"}</th>
          <th></th>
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
              ${partition.partition()}
            </td>
            <td class="number">${partition.lag()}</td>
            <td class="number">${partition.timeLag()}</td>
            <td class="number">${partition.committed()}</td>
            <td class="number">${partition.end()}</td>
            <td>${share ? "" : partition.reader()}</td>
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
  @if(!page.resetTopics().isEmpty())
    <section>
      <details>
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
          <label>Continue with
            <select name="to">
              <option value="earliest">the oldest messages</option>
              <option value="latest">new messages only</option>
              <option value="time">the messages since the time</option>
              <option value="offset">the offset</option>
            </select>
          </label>
          <label>Time (UTC) <input name="time" type="datetime-local" step="1"></label>
          <label>Offset <input name="offset" type="number" min="0"></label>
          <button>Show what will change</button>
        </form>
      </details>
    </section>
  @endif
  @template.deletegroup(page = page)
`)
