@import io.barnabas.common.acl.AclOperation
@import io.barnabas.common.acl.ResourceType
@import io.barnabas.console.cluster.TopicEncryption.State
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@import io.barnabas.console.topics.TopicsPage.Query
@import io.barnabas.console.topics.TopicsPage.Topics
@param Frame frame
@param Topics page
!{Query query = page.query();}
<%-- Kafka tells sizes, encryption and tiered storage only with Describe on the cluster. --%>
!{boolean seesDisks = frame.user().mayDescribeCluster();}
@template.layout(frame = frame, content = @`
  <div class="title">
    <h1>Topics</h1>
    @if(frame.offersForSomeTopic(AclOperation.CREATE) || frame.hasActions() && frame.user().maySee(AclOperation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME))
      <details class="form">
        <summary>@template.icon(name = "add")Create a topic</summary>
        <form action="/actions/topic">
          <label>Name <input name="name" required maxlength="249" pattern="[a-zA-Z0-9._\-]+"></label>
          <label>Partitions <input name="partitions" type="number" min="1" placeholder="default of the brokers"></label>
          <label>Replication factor <input name="replicas" type="number" min="1" placeholder="default of the brokers"></label>
          <label class="wide">Settings, one on each line <textarea name="settings" rows="3" placeholder="retention.ms=7 days"></textarea></label>
          <button>Preview</button>
        </form>
      </details>
    @endif
  </div>
  <form role="search" aria-label="Topics" action="/topics">
    <input type="search" name="search" value="${query.search()}" placeholder="Part of the name" aria-label="Part of the name">
    <input type="hidden" name="sort" value="${query.sort()}">
    <button class="plain">Search</button>
  </form>
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    @if(page.troubled() > 0 || query.isTroubledOnly())
      <nav class="choices" aria-label="Filter">
        <a href="${new Query(query.search(), false, query.sort()).address("")}" aria-current="${query.isTroubledOnly() ? "false" : "true"}">${Format.count(page.found(), "topic")}</a>
        <a href="${new Query(query.search(), true, query.sort()).address("")}" aria-current="${query.isTroubledOnly() ? "true" : "false"}">@template.icon(name = "problem") ${Format.count(page.troubled(), "topic")} ${page.troubled() == 1 ? "needs" : "need"} attention</a>
      </nav>
    @endif
    @if(page.found() == 0 && query.search().isEmpty())
      <p class="empty">There are no topics that you may see.@if(seesDisks && !frame.hasActions()) To create one here, <a href="/actions">turn actions on</a>.@endif</p>
    @elseif(page.rows().rows().isEmpty())
      <p class="empty">No topic was found.</p>
    @else
      <table>
        <thead><tr>
          @template.th(by = page.by(), column = "name", title = "Topic")
          @if(seesDisks)@template.th(by = page.by(), column = "size", title = "Size")@endif
          @template.th(by = page.by(), column = "messages", title = "Messages")
          @template.th(by = page.by(), column = "rate", title = "Rate")
          @template.th(by = page.by(), column = "partitions", title = "Partitions")
          @template.th(by = page.by(), column = "replication", title = "Replication factor")
        </tr></thead>
        <tbody>
        @for(var topic : page.rows().rows())
          <tr>
            <td>
              <%-- The partitions explain a problem, and the messages do not. --%>
              <a href="${topic.health().isGood() ? TopicTab.home(topic.name(), frame.user()) : TopicTab.PARTITIONS.address(topic.name())}">${topic.name()}</a>
              @if(seesDisks && topic.encrypted() == State.YES)
                <mark class="good">encrypted</mark>
              @elseif(seesDisks && topic.encrypted() == State.PARTLY)
                <mark>partly encrypted</mark>
              @endif
              @if(seesDisks && topic.tier() != null)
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
            @if(topic.content() == null)
              <td colspan="${seesDisks ? 3 : 2}"></td>
            @else
              @if(seesDisks)<td class="number">${Format.bytes(topic.content().bytesOfReplicas())}</td>@endif
              <td class="number">${Format.count(topic.content().records())}</td>
              <td class="number">${Format.rate(topic.content().recordsPerSecond())}</td>
            @endif
            <td class="number"><a href="${TopicTab.PARTITIONS.address(topic.name())}">${Format.count(topic.partitions())}</a></td>
            <td class="number">${topic.replicationFactor()}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.rows())
      <p><small>${seesDisks ? "Size counts all replicas on the brokers' disks. " : ""}Rate is messages per second in the last minute.</small></p>
    @endif
  </section>
`)
