@import io.barnabas.console.action.ActionsPage.Actions
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.SettingText
@param Actions page
<p>Each action first shows what it will change.</p>
<article>
  <h2>Produce a message</h2>
  <form method="post" action="/actions/produce">
    <input type="hidden" name="topic" value="${page.topic()}">
    <label>Key <input name="key" placeholder="none"></label>
    <label>Partition <input name="partition" type="number" min="0" placeholder="by the key"></label>
    <label class="wide">Value, as text. With a schema, key and value are JSON <textarea name="value" rows="4"></textarea></label>
    <label class="wide">Headers, one on each line <textarea name="headers" rows="2" placeholder="source=console"></textarea></label>
    <label class="wide"><input type="checkbox" name="tombstone" value="true"> No value (a tombstone)</label>
    <button>Show what will be sent</button>
  </form>
</article>
@if(!page.settings().isEmpty())
  <article>
    <h2>Change a setting</h2>
    <form action="/actions/setting" class="short">
      <input type="hidden" name="topic" value="${page.topic()}">
      <label class="wide">Setting
        <select name="setting">
          @for(var setting : page.settings())
            <option value="${setting.name()}" selected="${setting.name().equals("retention.ms")}">${setting.name()} = ${Format.cut(SettingText.of(setting.name(), setting.value()), 40)}</option>
          @endfor
        </select>
      </label>
      <label>New value (times in ms, sizes in bytes) <input name="value" placeholder="default of the brokers"></label>
      <button>Show what will change</button>
    </form>
  </article>
@endif
<article>
  <h2>Add partitions</h2>
  <form action="/actions/partitions" class="short">
    <input type="hidden" name="topic" value="${page.topic()}">
    <label>New total <input name="partitions" type="number" min="2" required></label>
    <button>Show what will change</button>
  </form>
</article>
<article>
  <h2>Empty or delete</h2>
  <form action="/actions/empty-topic">
    <input type="hidden" name="topic" value="${page.topic()}">
    <button class="destructive">Empty the topic</button>
    <button class="destructive" formaction="/actions/delete-topic">Delete the topic</button>
  </form>
</article>
