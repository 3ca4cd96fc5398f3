@import io.barnabas.common.security.scram.ScramMechanism
@import java.util.List
<%-- The user whose password changes; empty for a new one. --%>
@param String user
@param List<ScramMechanism> offered
<details class="form" open="${!user.isEmpty()}">
  <summary>@if(user.isEmpty())@template.icon(name = "add")Create a user@else Change the password@endif</summary>
  <form method="post" action="/actions/user">
    <label>User <input name="user" value="${user}" readonly="${!user.isEmpty()}" autocomplete="off" required></label>
    <label>New password <input type="password" name="password" autocomplete="new-password" required></label>
    <label>The password again <input type="password" name="repeated" autocomplete="new-password" required></label>
    @if(user.isEmpty())
      <label>Mechanism
        <select name="mechanism">
          @for(var mechanism : offered.isEmpty() ? List.of(ScramMechanism.values()) : offered)
            <option selected="${mechanism == ScramMechanism.SCRAM_SHA_512}">${mechanism.mechanismName()}</option>
          @endfor
        </select>
      </label>
    @endif
    <button>Preview</button>
    <small class="hint">The cluster stores only a salted hash, so the password cannot be shown again.</small>
  </form>
</details>
