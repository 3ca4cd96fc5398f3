@import io.barnabas.console.messages.MessagesPage.MessageRow
@param String topic
@param MessageRow row
<h2>Send this message again</h2>
<form action="/actions/resend" class="short">
  <input type="hidden" name="topic" value="${topic}">
  <input type="hidden" name="partition" value="${row.partition()}">
  <input type="hidden" name="offset" value="${row.offset()}">
  <label>To topic <input name="to" required value="${topic}"></label>
  <button>Preview</button>
</form>
