@import io.barnabas.common.acl.AclOperation
@import io.barnabas.console.action.Checks
@import io.barnabas.console.cluster.TopicEncryption.State
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@import io.barnabas.console.topics.PartitionsTab.Partitions
@param Frame frame
@param Partitions page
!{String name = page.topic().name();}
!{int count = page.topic().partitionCount();}
!{boolean seesDisks = page.encryption() != null;}
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = name, current = TopicTab.PARTITIONS)
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    <dl class="facts">
      @if(page.total() != null)
        @if(seesDisks)
          <div><dt>Size</dt><dd>${Format.bytes(page.total().bytesOfReplicas())}<small>${Format.bytes(page.total().bytes())} without replication</small></dd></div>
        @endif
        <div><dt>Messages</dt><dd>${Format.count(page.total().records())}<small>in @if(page.counted() < count)${Format.count(page.counted())} of @endif${Format.count(count, "partition")}</small></dd></div>
        <div><dt>Rate</dt><dd>${Format.rate(page.total().recordsPerSecond())}<small>in the last minute</small></dd></div>
      @endif
      <div><dt>Tolerates</dt><dd>
        @if(page.tolerance().knowsWriting())
          ${Format.count(page.tolerance().forWriting(), "failure")}
          <small>of brokers@if(page.tolerance().forReading() > page.tolerance().forWriting()), ${page.tolerance().forReading()} for consumers@endif</small>
        @else
          ${Format.count(page.tolerance().forReading(), "failure")} <small>of brokers, for consumers</small>
        @endif
      </dd></div>
      @if(page.tier() != null)
        <div><dt>Remote size</dt><dd>${Format.bytes(page.tier().remoteBytes())}<small>
          ${Format.count(page.tier().remoteSegments(), "segment")}
          @if(page.tier().partitions().size() < count)
            of ${Format.count(page.tier().partitions().size(), "partition")}; the others are unknown
          @endif
        </small></dd></div>
        <div><dt>Lag of copying</dt><dd>${Format.bytes(page.tier().lagBytes())}<small>${Format.count(page.tier().lagSegments(), "rolled segment")}</small></dd></div>
      @endif
      @if(page.retention() != null)
        <div><dt>Retention</dt><dd>${page.retention().words()}<small>${page.retention().isDefault() ? "default of the brokers" : "set for this topic"}</small></dd></div>
      @endif
      @if(seesDisks && (page.tier() == null || page.encryption().state() != State.NO))
        <div><dt>Encrypted</dt><dd>${page.encryption().state().name().toLowerCase(java.util.Locale.ROOT)}<small>on the brokers' disks</small></dd></div>
      @endif
    </dl>
    @for(var problem : page.problems())
      <article class="${problem.isSevere() ? "problem bad" : "problem"}">
        <h2>${problem.title()}</h2>
        <p>${problem.explanation()}</p>
        @if(!problem.command().isEmpty())
          <pre><code>${problem.command()}</code></pre>
        @endif
      </article>
    @endfor
    @if(seesDisks && !page.encryption().unsettled().isEmpty())
      <article class="problem">
        <h2>Encryption is not settled on ${Format.count(page.encryption().unsettled().size(), "replica")}</h2>
        @template.replicanotes(notes = page.encryption().unsettled())
        <pre><code>${page.commands().of("kafka-encryption", "--status --topic " + name)}</code></pre>
      </article>
    @endif
    <div class="${count <= 12 ? "graphs" : null}">
      @template.placement(picture = page.placement(), partitions = count)
      @if(!page.rates().names().isEmpty())
        @template.graph(graph = page.rates(), title = "New messages per second")
      @endif
    </div>
    <div class="title">
      <h2>${Format.count(count, "partition")}, replication factor ${page.replicationFactor()}</h2>
      @if(frame.offers(AclOperation.ALTER, name) && !Checks.isInternal(name))
        <details class="form">
          <summary>@template.icon(name = "add")Add partitions</summary>
          <form action="/actions/partitions" class="short">
            <input type="hidden" name="topic" value="${name}">
            <label>New total <input name="partitions" type="number" min="${count + 1}" value="${count + 1}" required></label>
            <button>Preview</button>
          </form>
        </details>
      @endif
    </div>
    <table>
      <thead><tr>
        @template.th(by = page.by(), column = "partition", title = "Partition")
        @template.th(by = page.by(), column = "leader", title = "Leader")
        @template.th(by = page.by(), column = "sync", title = "In sync")
        @if(seesDisks)@template.th(by = page.by(), column = "size", title = "Size")@endif
        @template.th(by = page.by(), column = "messages", title = "Messages")
        @template.th(by = page.by(), column = "rate", title = "Rate")
        @template.th(by = page.by(), column = "first", title = "First offset")
        @template.th(by = page.by(), column = "end", title = "End offset")
        @if(page.tier() != null)
          @template.th(by = page.by(), column = "local", title = "First local offset")
          @template.th(by = page.by(), column = "remote", title = "Remote size")
          @template.th(by = page.by(), column = "copying", title = "Lag of copying")
        @endif
      </tr></thead>
      <tbody>
      !{boolean mayRead = TopicTab.MESSAGES.refusal(name, frame.user()) == null;}
      @for(var row : page.rows().rows())
        <tr>
          <td class="number">@if(mayRead)<a href="${TopicTab.MESSAGES.address(name, "partition", Integer.toString(row.index()))}">${row.index()}</a>@else${row.index()}@endif</td>
          <td class="number">@if(row.leader() == null)<mark class="bad">none</mark>@else${row.leader()}@endif</td>
          <td class="number">
            ${row.brokers(true)}
            @if(!row.brokers(false).isEmpty())
              <mark>without ${row.brokers(false)}</mark>
            @endif
          </td>
          @if(row.content() == null)
            <td colspan="${seesDisks ? 5 : 4}"></td>
          @else
            @if(seesDisks)<td class="number">${Format.bytes(row.content().bytesOfReplicas())}</td>@endif
            <td class="number">${Format.count(row.content().records())}</td>
            <td class="number">${Format.rate(row.content().recordsPerSecond())}</td>
            <td class="number">${Format.count(row.content().start())}</td>
            <td class="number">${Format.count(row.content().end())}</td>
          @endif
          @if(row.tier() != null)
            <td class="number">${Format.count(row.tier().localStartOffset())}</td>
            <td class="number">${Format.bytes(row.tier().remoteBytes())}</td>
            <td class="number">@if(row.tier().stalledMs() > 0)<mark>stalled</mark> @endif${Format.bytes(row.tier().lagBytes())}</td>
          @elseif(page.tier() != null)
            <td colspan="3"></td>
          @endif
        </tr>
      @endfor
      </tbody>
    </table>
    @template.paging(slice = page.rows())
  </section>
`)
