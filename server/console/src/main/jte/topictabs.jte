@import io.barnabas.console.action.Checks
@import io.barnabas.console.messages.SearchForm
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@param Frame frame
@param String topic
@param TopicTab current
@param SearchForm form = null
<div class="title">
  <h1>${topic}</h1>
  @if(!Checks.isInternal(topic))
    @template.topicactions(frame = frame, topic = topic, form = form)
  @endif
</div>
<nav class="tabs" aria-label="Topic">
  @for(var tab : TopicTab.shown(topic, frame, current))
    <a href="${form != null && tab == current ? form.withoutSearch().address() : tab.address(topic)}" aria-current="${tab == current ? "true" : "false"}">${tab.title()}</a>
  @endfor
</nav>
