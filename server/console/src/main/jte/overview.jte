@import io.barnabas.console.page.Measure
@import io.barnabas.console.overview.Overview
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@param Frame frame
@param Overview page
!{var problems = page.problems();}
!{int first = page.firstProblems();}
!{var order = page.order();}
!{var brokers = page.brokers();}
!{long sampledMs = page.history().latestMs();}
!{boolean isEmpty = page.metadata().topicCount() == 0;}
!{String topic = isEmpty || page.metadata().topic("greetings") != null ? "--topic greetings" : "--topic TOPIC";}
!{String produce = page.commands().of("kafka-console-producer", topic);}
!{String consume = page.commands().of("kafka-console-consumer", topic + " --group readers --from-beginning");}
@template.layout(frame = frame, content = @`
  <div id="live" hx-get="${page.address()}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <h1>Overview</h1>
    @if(problems.isEmpty())
      <p class="well">@template.icon(name = "good") <span><strong>No problems.</strong> ZooKeeper is connected, and every partition has a leader that answers and all its replicas.</span></p>
    @else
      <section class="${problems.get(0).isSevere() ? "card problems bad" : "card problems"}">
        <header><h2>@template.icon(name = "problem") ${Format.count(problems.size(), "problem")}</h2></header>
        @for(int i = 0; i < first; i++)
          @template.problem(problem = problems.get(i), isOpen = i == 0)
        @endfor
        @if(problems.size() > first)
          <details class="more">
            <summary>${problems.size() - first} more</summary>
            @for(var problem : problems.subList(first, problems.size()))
              @template.problem(problem = problem)
            @endfor
          </details>
        @endif
      </section>
    @endif
    <dl class="facts">
      @for(var fact : page.facts())
        <div>
          <dt>${fact.name()}</dt>
          <dd>${fact.value()} <small>@if(fact.isBad())<mark class="bad">${fact.details()}</mark>@else${fact.details()}@endif</small></dd>
        </div>
      @endfor
    </dl>
    <div class="cards">
      <section class="${isEmpty ? "card wide" : "card"}">
        <header>
          <h2>Brokers</h2>
          <a href="/brokers">${brokers.size() < page.survey().loads().size() ? "All " + page.survey().loads().size() + " brokers" : "Details"}</a>
        </header>
        <table class="load">
          <thead><tr>
            @template.th(by = order, column = "broker", title = "Broker")
            @template.th(by = order, column = "disk", title = "Disk used")
            @template.th(by = order, column = "leads", title = "Leads")
            @template.th(by = order, column = "produced", title = "Produced")
            @template.th(by = order, column = "consumed", title = "Consumed")
          </tr></thead>
          <tbody>
          @for(var broker : brokers)
            !{var disk = broker.fullestDisk();}
            <tr>
              <td>
                <strong>${broker.id()}</strong>
                @if(!broker.failure().isEmpty())
                  <mark class="bad">${broker.failure()}</mark>
                @elseif(broker.load().outOfSync() > 0)
                  <mark>not in sync</mark>
                @else
                  <mark class="good">running</mark>
                @endif
                @if(broker.id() == page.metadata().controllerId())<small class="line">controller</small>@endif
              </td>
              <td class="number">
                @if(disk == null)
                  &ndash;
                @else
                  @template.usage(percent = disk.usedPercent(), isNearlyFull = disk.isNearlyFull())
                  <small class="line">${Format.bytes(disk.usableBytes())} free${broker.disks().size() > 1 ? ", fullest of " + broker.disks().size() : ""}</small>
                @endif
              </td>
              <td class="number">${Format.count(broker.load().leaders())} <small class="line">of ${Format.count(broker.load().replicas())}</small></td>
              <td class="number">${Overview.byteRate(broker.produced())}</td>
              <td class="number">${Overview.byteRate(broker.consumed())}</td>
            </tr>
          @endfor
          </tbody>
        </table>
      </section>
      @if(isEmpty)
        <section class="card wide">
          <header><h2>Get started</h2></header>
          <ol class="steps">
            <li>
              <h3>Create a topic</h3>
              <p>The cluster has none yet. Run the commands in the folder of Barnabas@if(frame.hasActions()), or begin on the page <a href="/topics">Topics</a>@endif.</p>
              <pre><code>${page.commands().of("kafka-topics", "--create " + topic)}</code></pre>
            </li>
            <li>
              <h3>Write messages</h3>
              <p>Each line that you type is one message. Applications use any Kafka client, with <code>bootstrap.servers=${page.commands().server()}</code>.</p>
              <pre><code>${produce}</code></pre>
            </li>
            <li>
              <h3>Read them</h3>
              <p>This page then shows the traffic, the busiest topics, and the lag of the group.</p>
              <pre><code>${consume}</code></pre>
            </li>
          </ol>
        </section>
      @else
        <%-- The id changes with each sample. Until then a refresh keeps the graph, and the values under the mouse. --%>
        <div id="traffic-${sampledMs}" class="fill" hx-preserve>
          @if(sampledMs == 0)
            <p class="empty">The first graph of the traffic appears in a few seconds.</p>
          @else
            @template.graph(graph = page.graph(Measure.TRAFFIC))
            @if(!page.missingBrokers().isEmpty())
              <p><small><mark>Incomplete</mark> <span class="utc">${page.missingBrokers()}</span></small></p>
            @endif
          @endif
        </div>
        <section class="card">
          <header><h2>Busiest topics</h2> <a href="/topics">All topics</a></header>
          @template.ranking(rows = page.topics(), name = "Topic", value = "New messages", empty = @`
            <p>${sampledMs == 0 ? "There are no values yet." : "No topic gets messages at the moment."}@if(!page.hasGroups()) To write some:@endif</p>
            @if(!page.hasGroups())<pre><code>${produce}</code></pre>@endif
          `)
        </section>
        <section class="card">
          <header><h2>Groups that lag most</h2> <a href="/groups">All groups</a></header>
          @template.ranking(rows = page.groups(), name = "Group", value = "Lag", empty = @`
            @if(page.hasGroups())
              <p>${sampledMs == 0 ? "There are no values yet." : page.knowsAllLags() ? "No consumer group is behind." : "The lag of some groups is unknown."}</p>
            @else
              <p>There is no consumer group yet. To start one:</p> <pre><code>${consume}</code></pre>
            @endif
          `)
        </section>
        @if(sampledMs > 0)
          <div id="messages-${sampledMs}" hx-preserve>@template.graph(graph = page.graph(Measure.MESSAGES))</div>
          <div id="lag-${sampledMs}" hx-preserve>@template.graph(graph = page.graph(Measure.LAG))</div>
        @endif
      @endif
    </div>
    @if(sampledMs > 0)
      <p><small>Rates and lags are measured once a minute. <a href="/graphs">All graphs</a></small></p>
    @endif
  </div>
`)
