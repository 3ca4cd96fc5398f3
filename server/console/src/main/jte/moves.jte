@import io.barnabas.common.message.DescribeBalancerResponseData.BalancerMove
@import io.barnabas.console.cluster.BalancerClient
@import io.barnabas.console.page.Format
@import java.util.List
@param List<BalancerMove> moves
@param int total
@param boolean areRunning
@if(!moves.isEmpty())
  <table>
    <thead><tr>
      <th>Partition</th><th class="${areRunning ? "" : "number"}">${areRunning ? "Copied" : "To copy"}</th>
      <th class="number" title="If the move has the throttle for itself">Expected time</th><th>Replicas</th><th>Reason</th>
    </tr></thead>
    <tbody>
    @for(var move : moves)
      <tr>
        <td>
          ${move.topic()}-${move.partition()}
          @if(BalancerClient.isStalled(move))<mark class="bad">no progress for ${Format.duration(move.stalledMs())}</mark>@endif
        </td>
        @if(move.bytes() == 0)
          <td class="${areRunning ? "" : "number"}">nothing</td><td></td>
        @else
          @if(areRunning)
            <td><progress aria-label="Copied" max="${move.bytes()}" value="${move.copiedBytes()}"></progress> <small>${Format.bytes(move.copiedBytes())} of ${Format.bytes(move.bytes())}</small></td>
          @else
            <td class="number">${Format.bytes(move.bytes())}</td>
          @endif
          <td class="number">${Format.duration(move.expectedMs())}</td>
        @endif
        <td>
          ${move.from().toString()} &rarr; ${move.to().toString()}
          @for(int i = 0; i < move.logDirs().size(); i++)
            @if(!move.logDirs().get(i).isEmpty())<small>to ${move.logDirs().get(i)} of broker ${move.to().get(i)}</small>@endif
          @endfor
        </td>
        <td class="text">${move.reason()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
@endif
@if(moves.size() < total)
  <p>Not shown: ${Format.count(total - moves.size(), "move")}. The list has at most ${io.barnabas.console.page.Slice.ROWS}, and only topics that you may describe.</p>
@endif
