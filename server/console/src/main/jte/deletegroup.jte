@import io.barnabas.console.groups.GroupPage.Group
@param Group page
@if(page.canBeDeleted())
  <form action="/actions/delete-group">
    <input type="hidden" name="group" value="${page.id()}">
    <button class="destructive">Delete the group</button>
  </form>
@endif
