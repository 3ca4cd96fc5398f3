@import io.barnabas.console.brokers.BrokersPage.Brokers
@import io.barnabas.console.brokers.RequestTimes
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@param Frame frame
@param Brokers page
!{var by = page.by();}
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="${Brokers.address(page.sort())}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <div class="title">
      <h1>Brokers</h1>
      @if(page.actions())
        <a class="button" href="/actions/leaders" title="Gives each broker back the partitions that it led before its restart">Elect preferred leaders</a>
      @endif
    </div>
    <table class="brokers wide">
      <thead><tr>
        @template.th(by = by, column = "id", title = "Broker")
        @template.th(by = by, column = "leaders", title = "Leads")
        @template.th(by = by, column = "replicas", title = "Replicas")
        @template.th(by = by, column = "out-of-sync", title = "Not in sync")
        @template.th(by = by, column = "address", title = "Address")
        @template.th(by = by, column = "disks", title = "Disk used")
        <th><span class="unseen">Links</span></th>
      </tr></thead>
      <tbody>
      @for(var broker : by.sort(page.brokers()))
        <tr id="broker-${broker.id()}">
          <td class="short" rowspan="${broker.problems().isEmpty() ? 1 : 2}">
            <strong>${broker.id()}</strong> @if(!broker.role().isEmpty())<mark class="neutral">${broker.role()}</mark>@endif
            @if(page.balancer().drained().contains(broker.id()))<mark class="${broker.load().replicas() == 0 ? "good" : null}">${broker.load().replicas() == 0 ? "drained" : "draining"}</mark>@endif
            @if(page.balancer().demoted().contains(broker.id()))<mark>demoted</mark>@endif
            @if(!broker.isRunning())
              <mark class="bad">not running</mark>
            @endif
          </td>
          <td class="number">${Format.count(broker.load().leaders())}</td>
          <td class="number">${Format.count(broker.load().replicas())}</td>
          <td class="number">@if(broker.load().outOfSync() > 0)<mark>${Format.count(broker.load().outOfSync())}</mark>@else${"0"}@endif</td>
          <td class="text">
            @if(broker.isRunning())
              ${broker.address()} @if(!broker.rack().isEmpty())<small>rack ${broker.rack()}</small>@endif
            @endif
          </td>
          <td class="number">
            @if(broker.disks() == null)
              ${broker.isRunning() ? "no answer" : ""}
            @else
              @for(var disk : broker.disks())
                <div class="disk">
                  @if(disk.hasFailed())
                    ${disk.path()} <mark class="bad">failed</mark>
                  @elseif(disk.isKnown())
                    <small>${disk.path()}</small>
                    @template.usage(percent = disk.usedPercent(), isNearlyFull = disk.isNearlyFull())
                    <small>${Format.bytes(disk.usableBytes())} of ${Format.bytes(disk.totalBytes())} free</small>
                  @else
                    <small>${disk.path()}, size unknown</small>
                  @endif
                </div>
              @endfor
            @endif
          </td>
          <td class="actions">
            @if(broker.id() == page.self())
              <a href="#self">Details</a>
            @elseif(broker.console() != null)
              <a href="${broker.console()}">Its console</a>
            @endif
            @if(page.actions())
              @template.demote(broker = broker.id(), demoted = page.balancer().demoted().contains(broker.id()))
            @endif
          </td>
        </tr>
        @if(!broker.problems().isEmpty())
          <tr>
            <td colspan="6">
              @for(var problem : broker.problems())
                <div>
                  <mark class="${problem.isSevere() ? "bad" : null}">${problem.title()}</mark>
                  <small><span class="utc">${problem.details()}</span> <a href="/">What to do</a></small>
                </div>
              @endfor
            </td>
          </tr>
        @endif
      @endfor
      </tbody>
    </table>

    <div class="columns">
      <section>@template.restarts(result = page.restarts(), user = frame.user(), commands = page.commands(), nowMs = page.nowMs())</section>
      <section>@template.zookeeper(servers = page.zooKeeper())</section>
    </div>

    <h2>Reassignments</h2>
    @if(page.moves() == null)
      <p role="alert">The controller does not answer.</p>
    @elseif(page.moveCount() == 0)
      <p class="empty">No partition moves to other brokers.</p>
    @else
      <p>Moving to other brokers: ${Format.count(page.moveCount(), "partition")}.@if(page.moves().size() < page.moveCount()) The table has ${page.moves().size()} of them.@endif</p>
      <table>
        <thead><tr><th>Partition</th><th>To broker</th><th>From broker</th><th>Copied</th></tr></thead>
        <tbody>
        @for(var move : page.moves())
          <tr>
            <td>${move.partition().toString()}</td>
            <td>${move.to()}</td>
            <td>${move.from()}</td>
            <td><progress aria-label="Copied" max="100" value="${move.percent()}"></progress> <small>${Format.bytes(move.copiedBytes())} of ${Format.bytes(move.bytes())}</small></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif

    <h2 id="self">Clients of broker ${page.self()}</h2>
    <p>The page <a href="/clients">Clients</a> shows the load that each client causes.</p>
    <table>
      <thead><tr><th>Software</th><th class="number">Connections</th><th>Version</th></tr></thead>
      <tbody>
      @for(var client : page.clients())
        <tr><td>${client.software()}</td><td class="number">${Format.count(client.connections())}</td><td class="text">${client.isKnown() ? client.version() : "other brokers, and old clients"}</td></tr>
      @endfor
      </tbody>
    </table>

    <h2>Slow requests to broker ${page.self()}</h2>
    @if(page.slowRequests().isEmpty())
      <p class="empty">No request took longer than <code>barnabas.slow.request.ms</code>.</p>
    @else
      <table>
        <thead><tr><th>Ended</th><th class="number">Time</th><th>Request</th><th>Client id</th><th>Phases</th></tr></thead>
        <tbody>
        @for(var slow : page.slowRequests())
          <tr>
            <td><time datetime="${Format.iso(slow.endMs())}">${Format.ago(page.nowMs() - slow.endMs())}</time></td>
            <td class="number">${Format.count(slow.totalMs())} ms</td>
            <td>${slow.api()}</td>
            <td class="text">${slow.clientId()}</td>
            <td class="text"><small>${slow.phases()}</small></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif

    <h2>Requests to broker ${page.self()}</h2>
    <p>The times are from the last minutes. Fetch requests wait for new messages, and produce requests for the replicas.</p>
    <table>
      <thead><tr>
        <th>Request</th><th class="number">Per second</th><th class="number">Median</th>
        <th class="number">99 % within</th><th class="number">Without waiting</th>
      </tr></thead>
      <tbody>
      @for(var request : page.requests())
        <tr>
          <td>${request.api()}</td>
          <td class="number">${Format.rate(request.perSecond())}</td>
          <td class="number">${RequestTimes.text(request.medianMs())}</td>
          <td class="number">${RequestTimes.text(request.slowMs())}</td>
          <td class="number">${RequestTimes.text(request.workMs())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
  </section>
`)
