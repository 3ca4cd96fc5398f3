@import io.barnabas.coordination.zookeeper.ZooKeeperRoles.Server
@import java.util.List
@param List<Server> servers
<h2>ZooKeeper</h2>
<table>
  <thead><tr><th>Server</th><th>Role</th></tr></thead>
  <tbody>
  @for(var server : servers)
    <tr>
      <td>${server.address()}</td>
      <td class="text">@if(server.responds())${server.role()}@else<mark class="bad">${server.role()}</mark>@endif <small>${server.reason()}</small></td>
    </tr>
  @endfor
  </tbody>
</table>
