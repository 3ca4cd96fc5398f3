@import io.barnabas.console.balance.BalancePage.Balance
@import io.barnabas.console.page.Format
@import io.barnabas.console.page.Frame
@param Frame frame
@param Balance page
!{var status = page.status();}
@template.layout(frame = frame, content = @`
  <section id="live" hx-get="/balance?task=${status.task()}" hx-trigger="every 5s" hx-select="#live" hx-swap="outerHTML">
    <h1>Balance</h1>
    @if(status.errorCode() != 0)
      <p role="alert">${status.errorMessage()}</p>
    @else
      <dl class="facts">
        <div><dt>Mode</dt><dd>${status.mode()} <small>@if(status.paused())<mark>paused</mark>@endif</small></dd></div>
        <div><dt>Balancer</dt><dd>Broker ${status.balancerId()}</dd></div>
        <div><dt>Throttle</dt><dd>${Format.bytes(status.throttle())}/s <small>per broker@if(!status.overrides().isEmpty()), <mark>overridden</mark>@endif</small></dd></div>
        <div><dt>Task</dt><dd>
          ${status.task()}
          @if(status.remainingMoves() > 0)
            <small>${Format.count(status.remainingMoves(), "move")} left: ${Format.bytes(status.remainingBytes())}, about ${Format.duration(status.remainingMs())}</small>
          @endif
        </dd></div>
      </dl>
      @if(status.mode().equals("off"))
        <p>The balancer is off. It plans nothing and moves nothing. To see its suggestions:</p>
        <pre><code>${page.command("--mode suggest")}</code></pre>
      @elseif(page.actions())
        <form action="${status.paused() ? "/actions/resume-balancer" : "/actions/pause-balancer"}">
          <button class="plain">${status.paused() ? "Resume" : "Pause"}</button>
        </form>
      @elseif(status.paused())
        <p>Running moves finish, and no new one starts. To continue:</p>
        <pre><code>${page.command("--resume")}</code></pre>
      @elseif(!status.task().equals("none"))
        <p>To start no further moves:</p>
        <pre><code>${page.command("--pause")}</code></pre>
      @endif
      @for(int broker : status.drained())
        !{int replicas = page.replicas().get(broker);}
        <p>
          @if(replicas == 0)
            <mark class="good">Drained</mark> Broker ${broker} has no replicas left. It can be stopped now.
          @else
            <mark>Draining</mark> Broker ${broker} still has ${Format.count(replicas, "replica")}. Do not remove it yet.
          @endif
          @if(page.actions())<a href="/actions/undrain?broker=${broker}">Undrain broker ${broker}</a>@endif
        </p>
      @endfor
      @for(var handover : status.handovers())
        !{boolean demoted = status.demoted().contains(handover.brokerId());}
        <p>
          Broker ${handover.brokerId()} ${demoted ? "is demoted" : "is no longer demoted"}.
          @if(handover.pending() > 0)It is ${demoted ? "handing over" : "getting back"} ${Format.count(handover.pending(), "partition")}.@endif
          @if(handover.blocked() > 0)
            It ${demoted ? "still leads" : "cannot get back"} ${Format.count(handover.blocked(), "partition")}.
          @elseif(demoted && handover.pending() == 0)
            It leads no partitions.
          @endif
          @if(demoted && page.actions())<a href="/actions/undemote?broker=${handover.brokerId()}">Undemote broker ${handover.brokerId()}</a>@endif
        </p>
        !{var blocked = handover.firstBlocked().stream().filter(each -> frame.user().maySeeTopic(each.topic())).toList();}
        @if(!blocked.isEmpty())
          <table>
            <thead><tr><th>Partition</th><th>Why its leader stays</th></tr></thead>
            <tbody>
            @for(var each : blocked)
              <tr><td>${each.topic()}-${each.partition()}</td><td class="text">${each.reason()}</td></tr>
            @endfor
            </tbody>
          </table>
        @endif
        @if(demoted && !page.actions())
          <pre><code>${page.command("--undemote " + handover.brokerId())}</code></pre>
        @endif
      @endfor
      @for(var override : status.overrides())
        <p><mark>Override</mark> ${override}</p>
      @endfor
      @for(var reason : status.waiting())
        <p><mark>Waiting</mark> ${reason}</p>
      @endfor
      @if(!status.running().isEmpty())
        <h2>Running moves</h2>
        @template.moves(moves = page.running(), total = status.running().size(), areRunning = true)
      @endif
    @endif
  </section>
  !{boolean canPlan = status.errorCode() == 0 && !status.mode().equals("off");}
  <section id="plan" hx-get="/balance?plan=true" hx-trigger="${canPlan && page.plan() == null ? "load, every 5s" : "every 30s, task-changed from:body"}" hx-select="#plan" hx-swap="outerHTML">
    @if(canPlan)
      @if(page.plan() == null)
        <p>Measuring the cluster for <a href="/balance?plan=true">a plan</a> takes some seconds.</p>
      @elseif(page.plan().errorCode() != 0)
        <p role="alert">There is no plan. ${page.plan().errorMessage()}</p>
      @else
        @template.plan(page = page)
      @endif
    @endif
  </section>
`)
