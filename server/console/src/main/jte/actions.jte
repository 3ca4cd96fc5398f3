@import io.barnabas.console.page.Frame
@param Frame frame
<%-- The id of this broker. --%>
@param int page
@template.layout(frame = frame, content = @`
  <h1>Actions</h1>
  <div class="empty">
    @if(frame.hasActions())
      <p>Actions are on. Each one stands beside the thing that it changes, and first shows what it will change.</p>
    @else
      <p>This console only reads. To produce messages and to change the cluster here, add this line to the
        <code>server.properties</code> of broker ${page}, and restart it:</p>
      <pre><code>barnabas.http.actions=true</code></pre>
    @endif
    <p>On a secured cluster, users need the same permissions as with Kafka's tools.</p>
  </div>
`)
