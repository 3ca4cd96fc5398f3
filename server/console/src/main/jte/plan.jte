@import io.barnabas.console.balance.BalancePage
@import io.barnabas.console.balance.BalancePage.Balance
@import io.barnabas.console.balance.Bars
@import io.barnabas.console.cluster.Disks.Disk
@import io.barnabas.console.page.Format
@param Balance page
!{var plan = page.plan();}
<h2>Brokers</h2>
<table class="bars wide">
  <thead><tr>
    <th>Broker</th><th class="legend"><span class="now">now</span> <span class="after">after the plan</span> <span>mean</span></th>
    <th class="number">Now</th><th class="number">After</th>
    <th class="number">Replicas</th><th class="number">Preferred leaders</th><th class="number">Writes to them</th>
  </tr></thead>
  <tbody>
  @for(var broker : plan.brokers())
    <tr>
      <td>
        <strong>${broker.brokerId()}</strong> @if(broker.rack() != null)<small>rack ${broker.rack()}</small>@endif
        @if(plan.drained().contains(broker.brokerId()))<mark class="neutral">${page.replicas().getOrDefault(broker.brokerId(), 0) == 0 ? "drained" : "draining"}</mark>@endif
        @if(plan.demoted().contains(broker.brokerId()))<mark>demoted</mark>@endif
        @if(!broker.state().equals("up"))<mark class="${broker.state().equals("down") ? "bad" : ""}">${broker.state()}</mark>@endif
        @if(page.actions())
          <div>
            @if(!plan.drained().contains(broker.brokerId()) || broker.now().replicas() > 0)
              <a href="/actions/drain?broker=${broker.brokerId()}" aria-label="Drain broker ${broker.brokerId()}">Drain</a>
            @endif
            @template.demote(broker = broker.brokerId(), demoted = plan.demoted().contains(broker.brokerId()))
          </div>
        @endif
      </td>
      @template.bars(bars = Bars.of(broker, plan.brokers(), plan.drained()), withMean = !plan.drained().contains(broker.brokerId()))
      <td class="number">${Format.count(broker.now().replicas())} &rarr; ${Format.count(broker.after().replicas())}</td>
      <td class="number">${Format.count(broker.now().leaders())} &rarr; ${Format.count(broker.after().leaders())}</td>
      <td class="number">${Format.bytes(broker.now().writeRate())}/s &rarr; ${Format.bytes(broker.after().writeRate())}/s</td>
    </tr>
  @endfor
  </tbody>
</table>

<h2>Disks</h2>
<table class="bars wide">
  <thead><tr>
    <th>Log directory</th><th class="legend"><span class="now">now</span> <span class="after">after the plan</span> <span>mean of the broker</span></th>
    <th class="number">Now</th><th class="number">After</th><th>Volume</th>
  </tr></thead>
  <tbody>
  @for(var broker : plan.brokers())
    @for(var directory : broker.logDirs())
      !{var disk = new Disk(directory.path(), directory.totalBytes(), directory.usableBytes(), false);}
      <tr>
        <td><strong>${broker.brokerId()}</strong> <small>${disk.path()}</small></td>
        @template.bars(bars = Bars.of(directory, broker, plan.brokers()), withMean = broker.logDirs().size() > 1)
        <td>@if(disk.isKnown())${disk.usedPercent()} % of ${Format.bytes(disk.totalBytes())} used@else${"size unknown"}@endif</td>
      </tr>
    @endfor
  @endfor
  </tbody>
</table>

<h2>Planned moves</h2>
@for(var reason : plan.waiting())
  @if(!page.status().waiting().contains(reason))<p><mark>Waiting</mark> ${reason}</p>@endif
@endfor
@for(var note : plan.notes())
  <p><mark>Note</mark> ${note}</p>
@endfor
@if(plan.plannedMoves() == 0)
  <p class="empty">The balancer plans no ${plan.running().isEmpty() ? "" : "further "}moves.</p>
@else
  <p>${BalancePage.total(plan)}</p>
  @if(plan.mode().equals("suggest") && !plan.task().equals("balance"))
    @if(page.actions())
      <form action="/actions/balance"><button>Execute</button></form>
    @else
      <p>To start them:</p>
      <pre><code>${page.command("--execute")}</code></pre>
    @endif
  @endif
  @template.moves(moves = page.planned(), total = plan.plannedMoves(), areRunning = false)
  @if(page.planned().size() < plan.plannedMoves())
    <pre><code>${page.command("--plan")}</code></pre>
  @endif
@endif
