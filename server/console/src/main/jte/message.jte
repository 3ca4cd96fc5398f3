@import io.barnabas.console.messages.MessagesPage.MessageRow
@import io.barnabas.console.page.Format
@import java.util.List
@param MessageRow row
@param List<String> columns
@param boolean isSingle
<tr>
  <td class="short utc">${row.time()}</td>
  <td class="number" data-name="Partition">${row.partition()}</td>
  <td class="number" data-name="Offset"><a href="${row.address()}">${row.offset()}</a></td>
  @if(row.value() == null)
    <td colspan="${2 + columns.size()}" class="value"><em>${row.note()}</em></td>
  @else
    <td class="key" data-name="Key">@template.field(field = row.key(), ifMissing = "no key")</td>
    @for(int i = 0; i < columns.size(); i++)
      <td class="field" data-name="${columns.get(i)}">@if(row.cells().get(i) == null)<em>not decoded</em>@else${row.cells().get(i)}@endif</td>
    @endfor
    <td class="value">
      <details open="${isSingle}">
        <summary>
          @template.field(field = row.value(), ifMissing = "tombstone")
          @if(!row.headers().isEmpty())
            <mark class="neutral">${Format.count(row.headers().size(), "header")}</mark>
          @endif
        </summary>
        <div>
          <h3>Value</h3>
          @template.fieldtext(field = row.value())
          @if(!row.key().isMissing())
            <h3>Key</h3>
            @template.fieldtext(field = row.key())
          @endif
          @if(!row.headers().isEmpty())
            <h3>Headers</h3>
            <dl>
              @for(var header : row.headers())
                <dt><code>${header.name()}</code></dt>
                <dd>@template.fieldtext(field = header.value())</dd>
              @endfor
            </dl>
          @endif
          @if(!isSingle)
            <a href="${row.address()}">Open this message</a>
          @endif
        </div>
      </details>
      @if(!row.note().isEmpty())
        <small>${row.note()}</small>
      @endif
    </td>
  @endif
</tr>
