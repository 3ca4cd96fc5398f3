@import io.barnabas.console.messages.MessagesPage.Messages
@import io.barnabas.console.messages.SearchForm
@param Messages page
@param SearchForm form
!{boolean isWrong = page.mistakeAt() >= 0;}
<form action="/messages" class="messages">
  <input type="hidden" name="topic" value="${form.topic()}">
  <div>
    <label>Filter by field
      <input name="filter" value="${form.filter()}" placeholder='value.amount > 100 && value.address.city == "Lisbon"' spellcheck="false" autocapitalize="off"
        aria-invalid="${isWrong ? "true" : "false"}" aria-describedby="${isWrong ? "mistake" : null}" autofocus="${isWrong}">
    </label>
    <div class="buttons">
      <button>@template.icon(name = "search")Search</button>
      <button name="tail" value="0" class="plain">Live tail</button>
    </div>
  </div>
  @if(isWrong)
    <%-- The space is marked if something is missing at the end. --%>
    !{String text = form.filter() + " "; int end = text.offsetByCodePoints(page.mistakeAt(), 1);}
    <div id="mistake" role="alert">
      At character ${page.mistakeAt() + 1}: ${page.problems().get(0)}
      <code>${text.substring(0, page.mistakeAt())}<mark>${text.substring(page.mistakeAt(), end)}</mark>${text.substring(end)}</code>
    </div>
  @endif
  <div>
    <label>Text <input name="text" type="search" value="${form.text()}" placeholder="anywhere"></label>
    <label>Key <input name="key" value="${form.key()}" placeholder="the exact key"></label>
    <label>Partition <input name="partition" type="number" min="0" max="${form.lastPartition()}" value="${form.partition()}" placeholder="all"></label>
    <label>From offset <input name="offset" type="number" min="0" value="${form.offset()}" placeholder="latest"></label>
    <label><span class="utc">From time (UTC)</span> <input name="time" type="datetime-local" step="1" value="${form.time()}"></label>
  </div>
  <div>
    @template.formatchoice(label = "Key format", name = SearchForm.KEY_FORMAT, chosen = form.keyFormat())
    @template.formatchoice(label = "Value format", name = SearchForm.VALUE_FORMAT, chosen = form.valueFormat())
    <div class="buttons downloads" role="group" aria-label="Download" title="From the offset or time on, or else from the oldest message">
      <small>Download</small>
      <button name="download" value="csv" class="plain">CSV</button>
      <button name="download" value="jsonl" class="plain">JSON Lines</button>
      <button name="download" value="true" class="plain">Exact bytes</button>
    </div>
  </div>
  <details class="fields">
    <summary>Fields as columns</summary>
    <div id="fields">
      @for(var field : page.fields())
        <label><input type="checkbox" name="columns" value="${field}" checked="${form.columns().contains(field)}"> ${field}</label>
      @endfor
    </div>
    <div>
      <label>Other fields <input name="columns" placeholder="value.items[1].price, key.id" spellcheck="false" autocapitalize="off"></label>
      <button name="${page.live() == null ? null : "tail"}" value="0" class="plain">Show columns</button>
    </div>
  </details>
  <details>
    <summary>Examples of filters</summary>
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
    <small>The language is CEL. Fields have the form that this page shows.
      To share a search, copy the address of this page.</small>
  </details>
</form>
