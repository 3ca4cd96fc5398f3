@import io.barnabas.console.messages.SearchForm
@param String topic
@param SearchForm form
<details class="form">
  <summary>@template.icon(name = "add")Produce a message</summary>
  <form method="post" action="/actions/produce">
    <input type="hidden" name="topic" value="${topic}">
    <label>Key <input name="key" placeholder="none"></label>
    <label>Partition <input name="partition" type="number" min="0" placeholder="by the key"></label>
    @template.formatchoice(label = "Key format", name = SearchForm.KEY_FORMAT, chosen = form == null ? "" : form.keyFormat())
    @template.formatchoice(label = "Value format", name = SearchForm.VALUE_FORMAT, chosen = form == null ? "" : form.valueFormat())
    <label class="wide">Value. With a schema, key and value are JSON <textarea name="value" rows="4"></textarea></label>
    <label class="wide">Headers, one on each line <textarea name="headers" rows="2" placeholder="source=console"></textarea></label>
    <label class="wide"><input type="checkbox" name="tombstone" value="true"> No value (a tombstone)</label>
    <button>Preview</button>
  </form>
</details>
<form action="/actions/empty-topic">
  <input type="hidden" name="topic" value="${topic}">
  <div class="buttons">
    <button class="plain" aria-label="Empty the topic">Empty</button>
    <button class="destructive" formaction="/actions/delete-topic" aria-label="Delete the topic">Delete</button>
  </div>
</form>
