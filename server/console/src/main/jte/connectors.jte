@import io.barnabas.console.page.Address
@import io.barnabas.console.page.Frame
@import io.barnabas.console.integration.ConnectorsPage.Connectors
@param Frame frame
@param Connectors page
@template.layout(frame = frame, content = @`
  <h1>Connectors</h1>
  @if(!page.hasConnect())
    <p>This broker does not know Kafka Connect. To see connectors here, set its address in server.properties:</p>
    <pre class="command"><code>barnabas.connect.url=http://localhost:8083</code></pre>
  @else
    <section id="live" hx-get="/connectors" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
      @if(!page.problem().isEmpty())
        <article class="problem">${page.problem()}</article>
      @elseif(page.rows().isEmpty())
        <p>There are no connectors.</p>
      @else
        <table>
          <thead><tr><th>Connector</th><th>Type</th><th>State</th><th class="number">Running tasks</th></tr></thead>
          <tbody>
          @for(var connector : page.rows())
            <tr>
              <td>
                ${connector.name()}
                @for(var failure : connector.failures())
                  <br><small>${failure}</small>
                @endfor
              </td>
              <td>${connector.type()}</td>
              <td>
                @if(connector.isHealthy())
                  ${connector.state()}
                @else
                  <mark>${connector.state()}</mark>
                @endif
                @if(page.hasActions())
                  <br><a href="${Address.of("/actions/restart-connector", "connector", connector.name())}">Restart</a>
                @endif
              </td>
              <td class="number">${connector.tasks()}</td>
            </tr>
          @endfor
          </tbody>
        </table>
      @endif
    </section>
  @endif
`)
