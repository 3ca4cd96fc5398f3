@import io.barnabas.console.messages.FieldText
@import io.barnabas.console.messages.MessagesPage.MessageRow
@import io.barnabas.console.messages.SearchForm
@import io.barnabas.console.page.Format
@param MessageRow row
@param SearchForm form
@param boolean isSingle
@param boolean hasActions
@param boolean isLive
<tr>
  <td class="short utc">${row.time()}</td>
  <td class="number" data-name="Partition">${row.partition()}</td>
  <td class="number" data-name="Offset"><a href="${row.address()}">${row.offset()}</a></td>
  @if(row.value() == null)
    <td colspan="${2 + form.columns().size()}" class="note"><em>${row.note()}</em></td>
  @else
    <td class="key" data-name="Key"><div>@template.field(field = row.key(), ifMissing = "no key")</div></td>
    @for(int i = 0; i < form.columns().size(); i++)
      !{String cell = row.cells().get(i);}
      <td class="field" data-name="${form.columns().get(i)}" data-number="${FieldText.isNumber(cell) ? "true" : null}">@if(cell == null)<em>not decoded</em>@else${cell}@endif</td>
    @endfor
    <td class="value">
      <%-- The style sheet shows the next row while this is open, so that it has the width of the table. --%>
      <details open="${isSingle}">
        <summary>
          @template.commitstate(state = row.state())
          @template.field(field = row.value(), ifMissing = "tombstone")
          @if(!row.note().isEmpty())
            <small>${row.note()}</small>
          @endif
          @if(row.headerCount() > 0)
            <mark class="neutral">${Format.count(row.headerCount(), "header")}</mark>
          @endif
        </summary>
      </details>
    </td>
  @endif
</tr>
<%-- In a tail, the script loads this row from the message's own page. --%>
@if(row.value() != null && !isLive)
  <tr class="opened"><td colspan="${5 + form.columns().size()}">
    @template.opened(row = row, form = form, isSingle = isSingle, hasActions = hasActions)
  </td></tr>
@endif
