@import io.barnabas.console.action.Checks
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@param Frame frame
@param String topic
@param TopicTab current
<div class="title">
  <h1>${topic}</h1>
  @if(frame.hasActions() && !Checks.isInternal(topic))
    @template.topicactions(topic = topic)
  @endif
</div>
<nav class="tabs" aria-label="Topic">
  @for(var tab : TopicTab.shown(topic, frame, current))
    <a href="${tab.address(topic)}" aria-current="${tab == current ? "true" : "false"}">${tab.title()}</a>
  @endfor
</nav>
