@import io.barnabas.common.acl.AclOperation
@import io.barnabas.common.acl.ResourceType
@import io.barnabas.http.Request
@import java.util.EnumSet
@import java.util.List
@param Request request
!{String add = request.parameter("add");}
!{String preset = add.equals("consumer") || add.equals("custom") ? add : "producer";}
!{String topic = request.parameter("topic") + request.parameter("name");}
<details class="form" open="${!add.isEmpty()}">
  <summary>@template.icon(name = "add")Add ACLs</summary>
  <form action="/actions/acl">
    <%-- Enter presses the first button of a form, which must not be one of the choices. --%>
    <input type="submit" class="unseen" tabindex="-1" aria-hidden="true">
    <%-- The choices send the form back to this page, so that its entries stay. --%>
    <nav class="choices" aria-label="Kind of access">
      @for(String title : List.of("Producer", "Consumer", "Custom"))
        !{String each = title.toLowerCase(java.util.Locale.ROOT);}
        <button class="plain" formaction="/acls" formnovalidate name="add" value="${each}" aria-current="${each.equals(preset) ? "true" : "false"}">${title}</button>
      @endfor
    </nav>
    <input type="hidden" name="add" value="${preset}">
    <label>User or principal <input name="principal" value="${request.parameter("principal")}" placeholder="alice" required></label>
    @if(preset.equals("custom"))
      <label>Permission <select name="permission"><option>Allow</option><option selected="${request.parameter("permission").equals("Deny")}">Deny</option></select></label>
      <label>Operation
        <select name="operation">
          @for(var operation : EnumSet.range(AclOperation.ALL, AclOperation.DESCRIBE_TOKENS))
            <option selected="${request.parameter("operation").isEmpty() ? operation == AclOperation.READ : operation.title().equals(request.parameter("operation"))}">${operation.title()}</option>
          @endfor
        </select>
      </label>
      <label>Resource
        <select name="type">
          @for(var type : EnumSet.range(ResourceType.TOPIC, ResourceType.USER))
            <option selected="${type.title().equals(request.parameter("type"))}">${type.title()}</option>
          @endfor
        </select>
      </label>
      <label>Name (none for the cluster) <input name="name" value="${topic}" placeholder="orders"></label>
    @else
      <label>Topic <input name="topic" value="${topic}" placeholder="orders" required></label>
      @if(preset.equals("consumer"))
        <label>Consumer group <input name="group" value="${request.parameter("group")}" placeholder="billing" required></label>
      @else
        <label>Transactional id (optional) <input name="transactional-id" value="${request.parameter("transactional-id")}"></label>
      @endif
    @endif
    @if(!preset.equals("consumer"))<input type="hidden" name="group" value="${request.parameter("group")}">@endif
    @if(!preset.equals("producer"))<input type="hidden" name="transactional-id" value="${request.parameter("transactional-id")}">@endif
    @if(!preset.equals("custom"))
      @for(String field : List.of("permission", "operation", "type"))<input type="hidden" name="${field}" value="${request.parameter(field)}">@endfor
    @endif
    <label>IP address (optional) <input name="host" value="${request.parameter("host")}" placeholder="any"></label>
    <button>Preview</button>
    <small class="hint"><code>shop.*</code> stands for all resources that begin with shop., and <code>*</code> for all resources or all users.</small>
  </form>
</details>
