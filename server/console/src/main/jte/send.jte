@import io.barnabas.console.messages.MessagesPage.Messages
@param Messages page
@if(page.isSingle() && !page.rows().isEmpty() && page.rows().get(0).value() != null)
  <form action="/actions/resend" class="short">
    <input type="hidden" name="topic" value="${page.form().topic()}">
    <input type="hidden" name="partition" value="${page.rows().get(0).partition()}">
    <input type="hidden" name="offset" value="${page.rows().get(0).offset()}">
    <label>To topic <input name="to" required value="${page.form().topic()}"></label>
    <button>Send again</button>
  </form>
@else
  <p><a href="/actions?topic=${page.form().topic()}">Produce a message</a></p>
@endif
