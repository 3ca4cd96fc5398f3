@import io.barnabas.console.cluster.TopicEncryption.State
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.topics.TopicPage.Topic
@param Frame frame
@param Topic page
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-select-oob="#tables" hx-swap="outerHTML">
    <h1>${page.name()}</h1>
    <dl class="facts">
      <div><dt>Tolerates</dt><dd>
        ${page.tolerance().forWriting() == 1 ? "1 broker failure" : page.tolerance().forWriting() + " broker failures"}
        @if(page.tolerance().forReading() > page.tolerance().forWriting())
          <small>consumers tolerate ${page.tolerance().forReading()}</small>
        @endif
      </dd></div>
      <div><dt>Partitions</dt><dd>${page.partitionCount()}<small>${page.replicas() == 1 ? "1 replica" : page.replicas() + " replicas"}</small></dd></div>
      @if(page.total() != null)
        <div><dt>Messages</dt><dd>${page.total().messages()}<small><a href="${page.messages()}">Browse</a></small></dd></div>
        <div><dt>Rate</dt><dd>${page.total().rate()}<small>in the last minute</small></dd></div>
        <div><dt>${page.tier() == null ? "Size" : "Local size"}</dt><dd>${page.total().size()}<small>${page.total().sizeOfReplicas()} with all replicas</small></dd></div>
      @endif
      @if(page.tier() != null)
        <div><dt>Remote size</dt><dd>${Format.bytes(page.tier().remoteBytes())}<small>
          ${Format.count(page.tier().remoteSegments(), "segment")}
          @if(page.tier().partitions().size() < page.partitionCount())
            of ${Format.count(page.tier().partitions().size(), "partition")}; the others are unknown
          @endif
        </small></dd></div>
        <div><dt>Lag of copying</dt><dd>${Format.bytes(page.tier().lagBytes())}<small>${Format.count(page.tier().lagSegments(), "rolled segment")}</small></dd></div>
      @endif
      @if(page.retention() != null)
        <div><dt>Retention</dt><dd>${page.retention().words()}<small>${page.retention().isDefault() ? "default of the brokers" : "set for this topic"}</small></dd></div>
      @endif
      @if(page.tier() == null || page.encryption().state() != State.NO)
        <div><dt>Encrypted</dt><dd>${page.encryption().state().name().toLowerCase(java.util.Locale.ROOT)}<small>on the brokers' disks</small></dd></div>
      @endif
    </dl>
    @if(page.tolerance().problem() != null)
      <article class="${page.tolerance().problem().isSevere() ? "problem bad" : "problem"}">
        <h3>${page.tolerance().problem().title()}</h3>
        <p>${page.tolerance().problem().explanation()}</p>
        <pre class="command"><code>${page.tolerance().problem().command()}</code></pre>
      </article>
    @endif
    @for(var problem : page.tierProblems())
      <article class="problem">
        <h3>${problem.title()}</h3>
        <p>${problem.explanation()}</p>
        @if(!problem.command().isEmpty())
          <pre class="command"><code>${problem.command()}</code></pre>
        @endif
      </article>
    @endfor
    @if(!page.encryption().unsettled().isEmpty())
      <article class="problem">
        <h3>Encryption is not settled on ${Format.count(page.encryption().unsettled().size(), "replica")}</h3>
        @template.replicanotes(notes = page.encryption().unsettled())
        <pre class="command"><code>${page.commands().of("kafka-encryption", "--status --topic " + page.name())}</code></pre>
      </article>
    @endif
    <p><a href="/actions?topic=${page.name()}">Produce a message, or change, empty or delete this topic</a></p>
  </section>
  <section id="graphs" hx-get="${page.address()}" hx-trigger="every 60s" hx-select="#graphs" hx-swap="outerHTML">
    <div class="graphs">
      @if(page.rates().names().isEmpty())
        <p><small>There is no graph of new messages: this broker has seen none in the last 3 hours or since its start, or the topic is not among the 20 busiest.</small></p>
      @else
        @template.graph(graph = page.rates(), title = "New messages per second")
      @endif
      @if(!page.lags().names().isEmpty())
        @template.graph(graph = page.lags(), title = "Lag of its groups in all their topics, messages")
      @endif
    </div>
  </section>
  <section id="tables">
    <h2>Consumer groups</h2>
    @for(var problem : page.readers().problems())
      <article class="problem">${problem}</article>
    @endfor
    @if(page.readers().rows().isEmpty())
      <p>No group was found that reads this topic.</p>
    @else
      @template.grouptable(rows = page.readers().rows(), by = io.barnabas.console.groups.GroupTable.sorting("", sort -> page.address()))
    @endif
    <h2>Partitions</h2>
    <table>
      <thead><tr>
        <th class="number">Partition</th>
        <th class="number">Leader</th>
        <th>In sync</th>
        <th class="number">${page.tier() == null ? "Size" : "Local size"}</th>
        @if(page.tier() != null)
          <th class="number">Remote size</th>
          <th class="number">Lag of copying</th>
        @endif
        <th class="number">First offset</th>
        @if(page.tier() != null)
          <th class="number">First local offset</th>
        @endif
        <th class="number">End offset</th>
        <th class="number">Rate</th>
      </tr></thead>
      <tbody>
      @for(var partition : page.partitions().rows())
        <tr>
          <td class="number"><a href="${partition.messages()}">${partition.partition()}</a></td>
          <td class="number">
            @if(partition.leader() == null)
              <mark class="bad">none</mark>
            @else
              ${partition.leader()}
            @endif
          </td>
          <td>
            ${partition.inSync()}
            @if(!partition.missing().isEmpty())
              <mark>without ${partition.missing()}</mark>
            @endif
          </td>
          <td class="number">${partition.size()}</td>
          !{var tier = page.tier() == null ? null : page.tier().partitions().get(partition.partition());}
          @if(page.tier() != null)
            <td class="number">${tier == null ? "" : Format.bytes(tier.remoteBytes())}</td>
            <td class="number">
              @if(tier != null && tier.stalledMs() > 0)
                <mark>stalled</mark>
              @endif
              ${tier == null ? "" : Format.bytes(tier.lagBytes())}
            </td>
          @endif
          <td class="number">${partition.start()}</td>
          @if(page.tier() != null)
            <td class="number">${tier == null ? "" : Format.count(tier.localStartOffset())}</td>
          @endif
          <td class="number">${partition.end()}</td>
          <td class="number">${partition.rate()}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @template.paging(slice = page.partitions())
    @if(page.settings() != null)
      <h2>Settings</h2>
      @if(page.settings().isEmpty())
        <p>All settings have Kafka's defaults.</p>
      @else
        <table>
          <thead><tr><th>Setting</th><th>Value</th><th>Set for</th></tr></thead>
          <tbody>
          @for(var setting : page.settings())
            <tr><td>${setting.name()}</td><td>${setting.value()}</td><td>${setting.source()}</td></tr>
          @endfor
          </tbody>
        </table>
        <p><small>All other settings have Kafka's defaults.</small></p>
      @endif
    @endif
  </section>
`)
