@import io.barnabas.common.acl.AclOperation
@import io.barnabas.console.action.MessageForm
@import io.barnabas.console.messages.SearchForm
@import io.barnabas.console.page.Address
@import io.barnabas.console.page.Frame
@param Frame frame
@param String topic
@param SearchForm form
@if(frame.offers(AclOperation.WRITE, topic))
  <a class="button" href="${Address.of(MessageForm.PATH, "topic", topic, SearchForm.KEY_FORMAT, form == null ? "" : form.keyFormat(), SearchForm.VALUE_FORMAT, form == null ? "" : form.valueFormat())}">@template.icon(name = "add")Produce a message</a>
@endif
@if(frame.offers(AclOperation.DELETE, topic))
  <form action="/actions/empty-topic">
    <input type="hidden" name="topic" value="${topic}">
    <div class="buttons">
      <button class="plain" aria-label="Empty the topic">Empty</button>
      <button class="destructive" formaction="/actions/delete-topic" aria-label="Delete the topic">Delete</button>
    </div>
  </form>
@endif
