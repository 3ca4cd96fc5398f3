@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.Section
@import io.barnabas.console.settings.SettingsPages.Content
@param Frame frame
@param Content page
!{var section = frame.section();}
!{var list = page.list();}
!{boolean canChange = frame.hasActions() && page.mayChange() && list != null;}
@template.layout(frame = frame, content = @`
  <div class="title">
    <h1>${section.title()}</h1>
    @if(canChange && section == Section.ACLS)
      @template.aclform(request = page.request())
    @elseif(canChange && section == Section.USERS)
      @template.userform(user = page.request().parameter("user"), offered = page.mechanisms())
    @elseif(canChange)
      @template.quotaform(request = page.request())
    @endif
  </div>
  @if(section == Section.SETTINGS)
    <nav class="choices" aria-label="Brokers">
      @for(int id : page.brokers())
        <a href="/settings?broker=${id}" aria-current="${id == page.broker() ? "true" : "false"}">Broker ${id}</a>
      @endfor
    </nav>
  @elseif(section == Section.USERS && page.mechanisms().isEmpty())
    <article class="problem">These users cannot log in to this broker, because no listener has SCRAM in <code>sasl.enabled.mechanisms</code>.</article>
  @endif
  @if(list == null)
    <article class="problem">${page.problem()}</article>
  @elseif(list.rows().rows().isEmpty() && list.search().isEmpty())
    <p class="empty">
      @if(section == Section.ACLS)
        There are no ACLs. An ACL allows or denies a user an operation, such as reading a topic.
      @elseif(section == Section.USERS)
        There are no SCRAM users. Users of PLAIN, Kerberos, OAuth and certificates are not stored in the cluster.
      @else
        There are no quotas. A quota slows down clients that would take more than their share of a broker.
      @endif
    </p>
  @else
    <form role="search" aria-label="${section.title()}" action="${section.path()}">
      <input type="search" name="search" value="${list.search()}" placeholder="Part of any column" aria-label="Part of any column">
      @if(section == Section.SETTINGS)
        <input type="hidden" name="broker" value="${page.broker()}">
      @endif
      <input type="hidden" name="sort" value="${list.sort()}">
      <button class="plain">Search</button>
    </form>
    @if(list.rows().rows().isEmpty())
      <p class="empty">Nothing was found.</p>
    @else
      <table>
        <thead><tr>
          @for(var column : list.columns())
            @template.th(by = list.by(), column = column.name(), title = column.title())
          @endfor
          @if(canChange)
            <th><span class="unseen">Actions</span></th>
          @endif
        </tr></thead>
        <tbody>
        @for(var row : list.rows().rows())
          <tr>
            @for(int i = 0; i < row.cells().size(); i++)
              !{var cell = row.cells().get(i);}
              <td class="${list.columns().get(i).amount() != null ? "number" : cell.text().length() > 24 ? "text" : null}">@if(cell.badge() == null)${cell.text()}@else<mark class="${cell.badge()}">${cell.text()}</mark>@endif@if(!cell.note().isEmpty()) <small>${cell.note()}</small>@endif</td>
            @endfor
            @if(canChange)
              <td class="actions">
                @for(var link : row.actions())
                  <a href="${link.address()}">${link.title()}</a>
                @endfor
              </td>
            @endif
          </tr>
        @endfor
        </tbody>
      </table>
      @template.paging(slice = list.rows())
    @endif
  @endif
`)
