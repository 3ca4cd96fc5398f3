@import io.barnabas.console.messages.FieldText
@param FieldText field
@if(field.isMissing())
  <em>null</em>
@elseif(!field.whole().isEmpty())
  <pre><code class="${FieldText.isJson(field.line()) ? "json" : null}">${field.whole()}</code></pre>
@endif
@if(!field.note().isEmpty())
  <p><small>${field.note()}</small></p>
@endif
