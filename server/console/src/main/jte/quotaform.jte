@import io.barnabas.console.settings.Quota
@import io.barnabas.http.Request
@import io.barnabas.server.quota.QuotaKey
@import java.util.List
@param Request request
!{var defaults = request.parameters().getOrDefault(Quota.DEFAULTS, List.of());}
<details class="form" open="${!request.parameter("key").isEmpty()}">
  <summary>@template.icon(name = "add")Set a quota</summary>
  <form action="/actions/quota">
    <label>User <input name="user" value="${defaults.contains("user") ? "*" : request.parameter("user")}"></label>
    <label>Client id <input name="client-id" value="${defaults.contains("client-id") ? "*" : request.parameter("client-id")}"></label>
    <label>IP address <input name="ip" value="${defaults.contains("ip") ? "*" : request.parameter("ip")}"></label>
    <label class="long">Quota
      <select name="key">
        @for(var key : QuotaKey.values())
          <option value="${key.toString()}" selected="${key.toString().equals(request.parameter("key"))}">${Quota.title(key)}</option>
        @endfor
      </select>
    </label>
    <label>Limit per broker <input name="limit" value="${request.parameter("limit")}" placeholder="10 MB/s" required></label>
    <button>Preview</button>
    <small class="hint">Enter a user, a client id, or both. Only new connections are limited by IP address. <code>*</code> sets the default for each one without a quota of its own.</small>
  </form>
</details>
