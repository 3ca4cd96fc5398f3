@import java.util.List
@param String subject
@param String type = "AVRO"
@param String text = ""
<form method="post" action="/actions/schema">
  <label>Subject <input name="subject" value="${subject}" placeholder="orders-value" required></label>
  <label>Type
    <select name="type">
      @for(String each : List.of("AVRO", "JSON", "PROTOBUF"))
        <option selected="${each.equals(type)}">${each}</option>
      @endfor
    </select>
  </label>
  <label class="wide">Schema <textarea name="schema" rows="16" spellcheck="false" required>${text}</textarea></label>
  <button>Check and preview</button>
  <small class="hint">The values of a topic have the subject <code>TOPIC-value</code>, and its keys <code>TOPIC-key</code>.</small>
</form>
