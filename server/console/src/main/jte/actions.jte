@import io.barnabas.console.action.ActionsPage.Actions
@import io.barnabas.console.page.Frame
@param Frame frame
@param Actions page
@template.layout(frame = frame, content = @`
  <h1>Actions@if(!page.topic().isEmpty()) for <a href="/topic?name=${page.topic()}">${page.topic()}</a>@endif</h1>
  @if(page.enabled() && !page.topic().isEmpty())
    @template.topicactions(page = page)
  @elseif(page.enabled())
    <p>Each action first shows what it will change.</p>
    <article>
      <h2>Create a topic</h2>
      <form action="/actions/topic">
        <label>Name <input name="name" required maxlength="249" pattern="[a-zA-Z0-9._\-]+"></label>
        <label>Partitions <input name="partitions" type="number" min="1" placeholder="default of the brokers"></label>
        <label>Replicas <input name="replicas" type="number" min="1" placeholder="default of the brokers"></label>
        <label>Settings, one on each line <textarea name="settings" rows="3" placeholder="retention.ms=86400000"></textarea></label>
        <button>Show what will change</button>
      </form>
    </article>
    <article>
      <h2>Elect preferred leaders</h2>
      <p>After a restart, a broker leads no partitions. This gives it back those that it should lead. The cluster does the same by
        itself every few minutes, unless <code>auto.leader.rebalance.enable</code> is false.</p>
      <form action="/actions/leaders">
        <button>Show what will change</button>
      </form>
    </article>
    <article>
      <h2>More actions</h2>
      <p>To produce a message, or to change, empty or delete a topic, open the <a href="/topics">topic</a>.</p>
      <p>To reset its offsets or delete it, open a <a href="/groups?state=Empty">consumer group without members</a>.</p>
      <p>To balance the cluster, to pause the balancer or to drain a broker, open the page <a href="/balance">Balance</a>.</p>
      <p>To take the leadership from a broker before its maintenance, demote it on the page <a href="/brokers">Brokers</a>.</p>
    </article>
  @else
    <p>This console only reads. To produce messages and to change topics, groups, connectors and the balancer here, add this line to the
      <code>server.properties</code> of broker ${frame.brokerId()}, and restart it:</p>
    <pre><code>barnabas.http.actions=true</code></pre>
    <p>On a secured cluster, users need the same permissions as with Kafka's tools.</p>
  @endif
`)
