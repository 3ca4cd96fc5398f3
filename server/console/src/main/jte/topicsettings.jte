@import io.barnabas.common.acl.AclOperation
@import io.barnabas.console.action.Checks
@import io.barnabas.console.page.Frame
@import io.barnabas.console.page.TopicTab
@import io.barnabas.console.topics.SettingsTab.Settings
@param Frame frame
@param Settings page
!{boolean mayChange = frame.offers(AclOperation.ALTER_CONFIGS, frame.title()) && !Checks.isInternal(frame.title());}
@template.layout(frame = frame, content = @`
  @template.topictabs(frame = frame, topic = frame.title(), current = TopicTab.SETTINGS)
  @if(page.rows().isEmpty())
    <article class="problem">The settings cannot be read. ZooKeeper does not answer, or the brokers' own user lacks DescribeConfigs on the topic.</article>
  @else
    <table class="texts settings">
      <thead><tr>
        @template.th(by = page.by(), column = "name", title = "Setting")
        @template.th(by = page.by(), column = "value", title = "Value")
        @template.th(by = page.by(), column = "default", title = "Default")
        @template.th(by = page.by(), column = "source", title = "Set for")
      </tr></thead>
      <tbody>
      @for(var row : page.rows())
        <tr class="${row.setting().isOfTopic() ? "own" : null}">
          <td>${row.name()}<small class="line">${row.key().doc()}</small></td>
          <td>
            @if(mayChange)
              <details class="edit" name="setting">
                <summary>${row.valueInWords()}@template.icon(name = "edit")<span class="unseen">Change ${row.name()}</span></summary>
                <form action="/actions/setting">
                  <input type="hidden" name="topic" value="${frame.title()}">
                  <input type="hidden" name="setting" value="${row.name()}">
                  <label class="wide">${row.label()}
                    @if(row.isBoolean())
                      <select name="value"><option>true</option><option selected="${"false".equals(row.setting().value())}">false</option></select>
                    @else
                      <input name="value" value="${row.setting().value()}" required>
                    @endif
                  </label>
                  <button>Preview</button>
                </form>
              </details>
            @else
              ${row.valueInWords()}
            @endif
          </td>
          <td>
            ${row.defaultInWords()}
            @if(mayChange && row.setting().isOfTopic())
              <small class="line"><a href="/actions/setting?topic=${frame.title()}&amp;setting=${row.name()}">Reset<span class="unseen"> ${row.name()}</span> to the default</a></small>
            @endif
          </td>
          <td>@if(row.setFor() != null)<mark class="neutral">${row.setFor()}</mark>@endif</td>
        </tr>
      @endfor
      </tbody>
    </table>
  @endif
`)
