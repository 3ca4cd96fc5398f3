@import io.barnabas.common.acl.AclPermissionType
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@import io.barnabas.console.topics.PermissionsTab
@param Frame frame
@param PermissionsTab.Permissions page
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = frame.title(), current = TopicTab.PERMISSIONS)
  @if(!page.problem().isEmpty())
    <p class="empty">${page.problem()}</p>
  @elseif(page.rows().rows().isEmpty())
    <p class="empty">No ACL applies to this topic. Only super users may use it, unless <code>allow.everyone.if.no.acl.found</code> is true.</p>
  @else
    <table class="texts">
      <thead><tr>
        @template.th(by = page.by(), column = "principal", title = "Principal")
        @template.th(by = page.by(), column = "permission", title = "Permission")
        @template.th(by = page.by(), column = "operation", title = "Operation")
        @template.th(by = page.by(), column = "host", title = "Host")
        @template.th(by = page.by(), column = "scope", title = "Applies to")
      </tr></thead>
      <tbody>
      @for(var acl : page.rows().rows())
        <tr>
          <td>${acl.entry().principal()}</td>
          <td><mark class="${acl.entry().permissionType() == AclPermissionType.ALLOW ? "good" : "bad"}">${acl.entry().permissionType().title()}</mark></td>
          <td>${acl.entry().operation().title()}</td>
          <td>${acl.entry().host()}</td>
          <td>${PermissionsTab.scope(acl)}</td>
        </tr>
      @endfor
      </tbody>
    </table>
    @template.paging(slice = page.rows())
    <p><small>Deny wins over Allow. Super users may do everything. The page <a href="/acls">ACLs</a> has the rules of all resources.</small></p>
  @endif
  @if(frame.hasActions() && frame.user().isAdministrator() && page.problem().isEmpty())
    <p>
      <a class="button" href="/acls?add=producer&amp;topic=${frame.title()}">@template.icon(name = "add")Allow a producer</a>
      <a class="button" href="/acls?add=consumer&amp;topic=${frame.title()}">@template.icon(name = "add")Allow a consumer</a>
    </p>
  @endif
`)
