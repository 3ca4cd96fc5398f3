@import io.barnabas.console.access.User
@import io.barnabas.console.brokers.RestartChecks
@import io.barnabas.console.page.Commands
@import io.barnabas.console.page.Format
@import io.barnabas.diagnosis.RestartReport.Verdict
@import io.barnabas.metadata.RollingRestartLease
@param RestartChecks.Result result
@param User user
@param Commands commands
@param long nowMs
!{var report = result.report();}
<h2 id="restarts">Restarts</h2>
@if(report == null)
  <p>It is not known yet which brokers may be stopped. The check needs ZooKeeper, and Describe on the cluster for the brokers' own user.</p>
@else
  @if(report.leaseStatus() != RollingRestartLease.Status.NONE)
    <article class="problem"><p>${report.rollingRestartText()}</p></article>
  @endif
  <table>
    <thead><tr><th>Broker</th><th>May be stopped</th><th>Partitions</th></tr></thead>
    <tbody>
    @for(var check : report.response().checks())
      !{var verdict = report.verdict(check, false);}
      <tr>
        <td class="short"><strong>${check.brokerId()}</strong></td>
        <td>
          @if(!report.isRegistered(check.brokerId()))
            not running
          @elseif(verdict == Verdict.YES)
            <mark class="good">yes</mark>
          @elseif(verdict == Verdict.NOT_YET)
            <mark>not yet</mark>
          @else
            <mark class="bad">never</mark>
          @endif
        </td>
        <td class="text">@for(var line : report.reasons(check, user::maySeeTopic, 10))<div>${line}</div>@endfor</td>
      </tr>
    @endfor
    </tbody>
  </table>
  <p>
    Each answer is for one broker alone. Checked <time datetime="${Format.iso(result.startMs())}">${Format.ago(nowMs - result.startMs())}</time>.
    These commands check one broker, and plan a restart of all:
  </p>
  <pre><code>${commands.of("kafka-doctor", "--may-stop ID")}
${commands.of("kafka-rolling-restart", "--command 'ssh {host} sudo systemctl restart barnabas-broker'")}</code></pre>
@endif
