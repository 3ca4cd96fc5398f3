@import io.barnabas.console.messages.MessagesPage.MessageRow
@import io.barnabas.console.messages.SearchForm
@param MessageRow row
@param SearchForm form
@param boolean isSingle
@param boolean hasActions
<div class="across">
  <div class="tools">
    @if(hasActions)
      @template.send(form = form, row = row)
    @endif
    @if(!isSingle)
      <a href="${row.address()}">Open on its own page</a>
    @endif
  </div>
  @if(!row.state().explanation().isEmpty())
    <p>@template.commitstate(state = row.state()) ${row.state().explanation()}</p>
  @endif
  @if(!row.note().isEmpty())
    <p><mark>${row.note()}</mark></p>
  @endif
  <div class="value">
    <h3>Value <small>${row.value().note()}</small></h3>
    @template.fieldtext(field = row.value())
  </div>
  <div class="rest">
    <h3>Key <small>${row.key().note()}</small></h3>
    @template.fieldtext(field = row.key())
    @if(!row.headers().isEmpty())
      <h3>Headers</h3>
      <div class="headers">
        @for(var header : row.headers())
          <details class="${header.isLong() ? "long" : null}">
            <summary>
              <code>${header.name()}</code>
              <span>
                @if(header.isNumber())
                  <code class="json-number">${header.number()}</code> <small>(as a number)</small>
                @else
                  @template.field(field = header.value(), ifMissing = "null")
                @endif
              </span>
            </summary>
            @template.fieldtext(field = header.value())
            @if(header.number() != null)
              <p><small>As a number</small> <code class="json-number">${header.number()}</code></p>
            @endif
            @if(header.text() != null)
              <p><small>As text</small> <code>${header.text()}</code></p>
            @endif
          </details>
        @endfor
      </div>
    @endif
  </div>
</div>
