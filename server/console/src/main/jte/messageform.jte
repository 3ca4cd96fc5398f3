@import io.barnabas.console.messages.MessagesPage.Messages
@import io.barnabas.console.messages.SearchForm
@param Messages page
@param SearchForm form
!{boolean isWrong = page.mistakeAt() >= 0;}
<%-- The broker checks the fields. A browser could not show its own objection to a field that is folded away. --%>
<form id="search" action="/messages" class="messages" novalidate>
  <input type="hidden" name="topic" value="${form.topic()}">
  @if(!form.range().isEmpty())
    <input type="hidden" name="range" value="${form.range()}">
  @endif
  <input name="text" type="search" value="${form.text()}" placeholder="Find text" aria-label="Find text">
  <input name="filter" value="${form.filter()}" placeholder="Filter by field" aria-label="Filter by field" spellcheck="false" autocapitalize="off"
    aria-invalid="${isWrong ? "true" : "false"}" aria-describedby="${isWrong ? "mistake" : null}" autofocus="${isWrong}">
  <button name="${page.live() == null ? null : "tail"}" value="0">@template.icon(name = "search")Search</button>
  <details class="form" name="options">
    <summary>Options</summary>
    <div>
      <label>Key <input name="key" value="${form.key()}" placeholder="any"></label>
      <label>Partition <input name="partition" type="number" min="0" max="${form.lastPartition()}" value="${form.partition()}" placeholder="all"></label>
      @if(page.live() == null)
        <label>From offset <input name="offset" type="number" min="0" value="${form.offset()}" placeholder="latest"></label>
        <label><span class="utc">From time (UTC)</span> <input name="time" type="datetime-local" step="1" value="${form.time()}"></label>
      @endif
      @template.formatchoice(label = "Key format", name = SearchForm.KEY_FORMAT, chosen = form.keyFormat())
      @template.formatchoice(label = "Value format", name = SearchForm.VALUE_FORMAT, chosen = form.valueFormat())
      <label class="check"><input type="checkbox" name="uncommitted" value="true" checked="${form.uncommitted()}"> Also show messages of aborted and open transactions</label>
      <button name="${page.live() == null ? null : "tail"}" value="0" class="plain">Apply</button>
    </div>
  </details>
  <details class="form" name="options">
    <summary>Columns</summary>
    <div>
      <div id="fields">
        @for(var field : page.fields())
          <label><input type="checkbox" name="columns" value="${field}" checked="${form.columns().contains(field)}"> ${field}</label>
        @endfor
      </div>
      <label>Other fields, with commas between them <input name="columns" spellcheck="false" autocapitalize="off"></label>
      <button name="${page.live() == null ? null : "tail"}" value="0" class="plain">Show columns</button>
    </div>
  </details>
  <details class="form" name="options">
    <summary>Download</summary>
    <div>
      <button name="download" value="csv" class="plain">CSV</button>
      <button name="download" value="jsonl" class="plain">JSON Lines</button>
      <button name="download" value="true" class="plain">Exact bytes</button>
      <small>The file has all results from the offset or time on, or else from the oldest message.</small>
    </div>
  </details>
  <details class="form" name="options">
    <summary>Help</summary>
    <div>
      <dl>
        <dt><code>value.amount >= 9.99 && value.state != "paid"</code></dt><dd>fields of JSON, Avro and Protobuf</dd>
        <dt><code>value.paidAt > timestamp("2026-01-31T08:15:00Z")</code></dt><dd>a field with a time or a date</dd>
        <dt><code>value.country in ["PT", "ES"] || !has(value.country)</code></dt><dd>one of several values, or no such field</dd>
        <dt><code>value.coupon == null</code></dt><dd>an optional field of Avro that is not set</dd>
        <dt><code>value.items.exists(item, item.count > 5)</code></dt><dd>any element of a list</dd>
        <dt><code>value.email.matches("(?i)@example[.]com$")</code></dt><dd>also contains, startsWith and endsWith</dd>
        <dt><code>key == "42" && headers["trace-id"] == "a1"</code></dt><dd>the key, and a header</dd>
        <dt><code>timestamp > timestamp("2026-01-31T08:15:00Z")</code></dt><dd>also partition and offset</dd>
        <dt><code>value == null</code></dt><dd>tombstones</dd>
      </dl>
      <small>These are examples of filters. The language is CEL, and fields have the form that this page shows.
        To share a search, copy the address of this page.
        In the list, <kbd>j</kbd> and <kbd>k</kbd> or the arrow keys move between messages, <kbd>Enter</kbd> opens one, and <kbd>Esc</kbd> closes it.</small>
    </div>
  </details>
  @if(isWrong)
    <%-- The space is marked if something is missing at the end. --%>
    !{String text = form.filter() + " "; int end = text.offsetByCodePoints(page.mistakeAt(), 1);}
    <div id="mistake" role="alert">
      At character ${page.mistakeAt() + 1}: ${page.problems().get(0)}
      <code>${text.substring(0, page.mistakeAt())}<mark>${text.substring(page.mistakeAt(), end)}</mark>${text.substring(end)}</code>
    </div>
  @endif
</form>
!{var chips = page.chips();}
@if(!chips.isEmpty())
  <nav class="choices chips" aria-label="Active options">
    @for(var chip : chips)
      <a href="${chip.address()}" title="Remove"><span class="unseen">Remove </span><span class="utc">${chip.title()}</span></a>
    @endfor
  </nav>
@endif
