@import io.barnabas.common.acl.AclOperation
@import io.barnabas.common.acl.ResourceType
@import io.barnabas.console.page.Address
@import io.barnabas.http.Request
@import java.util.EnumSet
@import java.util.List
@param Request request
!{String add = request.parameter("add");}
!{String preset = add.equals("consumer") || add.equals("custom") ? add : "producer";}
<details class="form" open="${!add.isEmpty()}">
  <summary>@template.icon(name = "add")Add ACLs</summary>
  <form action="/actions/acl">
    <nav class="choices" aria-label="Kind of access">
      @for(String title : List.of("Producer", "Consumer", "Custom"))
        !{String each = title.toLowerCase(java.util.Locale.ROOT);}
        <a href="${Address.of("/acls", "add", each, "principal", request.parameter("principal"), "topic", request.parameter("topic"), "group", request.parameter("group"))}" aria-current="${each.equals(preset) ? "true" : "false"}">${title}</a>
      @endfor
    </nav>
    <input type="hidden" name="add" value="${preset}">
    <label>User or principal <input name="principal" value="${request.parameter("principal")}" placeholder="alice" required></label>
    @if(preset.equals("custom"))
      <label>Permission <select name="permission"><option>Allow</option><option>Deny</option></select></label>
      <label>Operation
        <select name="operation">
          @for(var operation : EnumSet.range(AclOperation.ALL, AclOperation.DESCRIBE_TOKENS))
            <option selected="${operation == AclOperation.READ}">${operation.title()}</option>
          @endfor
        </select>
      </label>
      <label>Resource
        <select name="type">
          @for(var type : EnumSet.range(ResourceType.TOPIC, ResourceType.USER))
            <option>${type.title()}</option>
          @endfor
        </select>
      </label>
      <label>Name (none for the cluster) <input name="name" value="${request.parameter("topic")}" placeholder="orders"></label>
    @else
      <label>Topic <input name="topic" value="${request.parameter("topic")}" placeholder="orders" required></label>
      @if(preset.equals("consumer"))
        <label>Consumer group <input name="group" value="${request.parameter("group")}" placeholder="billing" required></label>
      @else
        <label>Transactional id (optional) <input name="transactional-id"></label>
      @endif
    @endif
    <label>IP address (optional) <input name="host" placeholder="any"></label>
    <button>Preview</button>
    <small class="hint"><code>shop.*</code> stands for all names that begin with shop., and <code>*</code> for all names or all users.</small>
  </form>
</details>
