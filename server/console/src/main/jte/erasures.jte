@import io.barnabas.console.erasures.ErasuresPage.Erasures
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@param Frame frame
@param Erasures page
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="${page.address()}" hx-trigger="every 10s" hx-select="#live" hx-swap="outerHTML">
    <h1>Erasures</h1>
    @for(var open : page.open())
      <article class="problem">
        <h2>Erasure ${open.erasure().id().toString()} has been open for ${Format.duration(Math.max(0, page.nowMs() - open.erasure().createdMs()))}</h2>
        @if(open.unsigned().isEmpty())
          <p>All replicas have signed. The brokers confirm their receipts.</p>
        @else
          <p>These replicas have not signed, and may still have the records:</p>
          @template.replicanotes(notes = open.unsigned())
        @endif
        <pre><code>${page.commands().of("kafka-erase", "--status --id " + open.erasure().id())}</code></pre>
      </article>
    @endfor
    @if(page.problem() != null)
      <p role="alert">${page.problem()}</p>
    @elseif(page.all().rows().isEmpty())
      <p class="empty">There is no erasure in the topics that you may describe. <code>bin/kafka-erase.sh</code> removes all records with a key from every replica.</p>
    @else
      <table>
        <thead><tr>
          @template.th(by = page.by(), column = "id", title = "Id")
          @template.th(by = page.by(), column = "state", title = "State")
          @template.th(by = page.by(), column = "topics", title = "Topics")
          @template.th(by = page.by(), column = "keys", title = "Keys")
          @template.th(by = page.by(), column = "reference", title = "Reference")
          @template.th(by = page.by(), column = "user", title = "Requested by")
          @template.th(by = page.by(), column = "requested", title = "Requested")
          @template.th(by = page.by(), column = "took", title = "Ended after")
        </tr></thead>
        <tbody>
        @for(var erasure : page.all().rows())
          <tr>
            <td>${erasure.id().toString()}</td>
            <td><mark class="${erasure.state().equals("done") ? "good" : erasure.state().equals("open") ? "" : "bad"}">${erasure.state()}</mark></td>
            <td class="text">${Format.cut(String.join(", ", erasure.topics()), 200)}</td>
            <td class="number">${Format.count(erasure.keys())}</td>
            <td class="text">${erasure.reference()}</td>
            <td class="text">${erasure.principal()}</td>
            <td class="number"><time datetime="${Format.iso(erasure.createdMs())}">${Format.ago(page.nowMs() - erasure.createdMs())}</time></td>
            <td class="number">${erasure.endedMs() < 0 ? "" : Format.duration(Math.max(0, erasure.endedMs() - erasure.createdMs()))}</td>
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.all())
      <p>To see the receipt of each replica:</p>
      <pre><code>${page.commands().of("kafka-erase", "--status --id ID")}</code></pre>
    @endif
  </section>
`)
