@import io.barnabas.console.integration.SubjectPage
@import io.barnabas.console.integration.SubjectsPage.Subjects
@import io.barnabas.console.page.Frame
@param Frame frame
@param Subjects page
@template.layout(frame = frame, content = @`
  <div class="title">
    <h1>Schemas</h1>
    @if(page.rows() != null && frame.hasActions() && frame.user().isAdministrator())
      <details class="form" open="${!page.register().isEmpty()}">
        <summary>@template.icon(name = "add")Register a schema</summary>
        @template.schemaform(subject = page.register())
      </details>
    @endif
  </div>
  @if(!page.hasRegistry())
    <div class="empty">
      <p>This broker has no schema registry. To see subjects here, and messages with schemas as JSON, set its address in server.properties:</p>
      <pre><code>confluent.schema.registry.url=http://localhost:8081</code></pre>
    </div>
  @elseif(page.rows() == null)
    <article class="problem">${page.problem()}</article>
  @elseif(page.rows().rows().isEmpty() && page.search().isEmpty())
    <p class="empty">There are no subjects that you may see. Producers usually register their schemas with their first message.</p>
  @else
    <form role="search" aria-label="Schemas" action="/schemas">
      <input type="search" name="search" value="${page.search()}" placeholder="Part of the name" aria-label="Part of the name">
      <button class="plain">Search</button>
    </form>
    @if(page.rows().rows().isEmpty())
      <p class="empty">Nothing was found.</p>
    @else
      !{boolean isDescribed = page.rows().rows().stream().anyMatch(row -> row.type() != null);}
      <table>
        <thead><tr>
          @template.th(by = page.by(), column = "name", title = "Subject")
          @if(isDescribed)
            @template.th(by = page.by(), column = "type", title = "Type")
            @template.th(by = page.by(), column = "version", title = "Latest version")
            @template.th(by = page.by(), column = "id", title = "Id")
          @endif
        </tr></thead>
        <tbody>
        @for(var subject : page.rows().rows())
          <tr>
            <td><a href="${SubjectPage.address(subject.name(), "")}">${subject.name()}</a></td>
            @if(isDescribed)
              <td>${subject.type()}</td>
              <td class="number">${subject.version()}</td>
              <td class="number">${subject.id()}</td>
            @endif
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = page.rows())
    @endif
  @endif
`)
