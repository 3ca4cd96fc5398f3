@import io.barnabas.console.action.ActionPages.Step
@import io.barnabas.console.page.Frame
@param Frame frame
@param Step page
@template.layout(frame = frame, content = @`
  <h1>${page.title()}</h1>
  !{boolean isDone = page.next() != null && page.problems().isEmpty();}
  @for(var problem : page.problems())
    <article class="problem">${problem}</article>
  @endfor
  @for(var note : page.notes())
    <p class="${isDone ? "well" : null}">${note}</p>
  @endfor
  @if(!page.rows().isEmpty())
    <table class="plan">
      <thead><tr>
        @for(var column : page.columns())
          <th>${column}</th>
        @endfor
      </tr></thead>
      <tbody>
      @for(var row : page.rows())
        <tr>
          @for(int i = 0; i < row.size(); i++)
            <td data-name="${page.columns().get(i)}">${row.get(i)}</td>
          @endfor
        </tr>
      @endfor
      </tbody>
    </table>
    @if(page.moreRows() > 0)
      <p>And ${page.moreRows()} more.</p>
    @endif
  @endif
  @for(var link : page.links())
    <p><a class="button" href="${link.address()}">${link.title()}</a></p>
  @endfor
  @if(page.token() != null)
    <form method="post" action="/actions/confirm">
      <input type="hidden" name="token" value="${page.token()}">
      <button class="${page.problems().isEmpty() ? null : "destructive"}">${page.title()}</button>
      <a class="button" href="/" id="back">Cancel</a>
      <small class="hint">This is a preview. Nothing has changed yet.</small>
    </form>
  @elseif(page.next() != null)
    <%-- The browser cannot come back to this page, and only its links continue without duplicates. --%>
    <p><a class="button primary" id="result" href="${page.next()}" target="${page.links().isEmpty() ? null : "_blank"}" autofocus>Show the result</a></p>
  @else
    <p><a class="button" href="/" id="back">Back</a></p>
  @endif
  <%-- Tells the script that this page may have answered a POST. --%>
  <span id="action-step" hidden></span>
`)
