@import io.barnabas.console.messages.SearchForm
@param SearchForm form
<h2>Send the results to a topic</h2>
<form action="/actions/replay" class="short">
  @for(var parameter : form.parameters().entrySet())
    <input type="hidden" name="${parameter.getKey()}" value="${parameter.getValue()}">
  @endfor
  <label>To topic <input name="to" required></label>
  <button>Preview</button>
  <small class="hint">Copies all committed messages that this search finds, oldest first, and not only those on this page.</small>
</form>
