@import io.barnabas.console.page.Format
@import io.barnabas.console.page.ReplicaNote
@import java.util.List
@param List<ReplicaNote> notes
!{int shown = Math.min(notes.size(), 10);}
<table>
  <thead><tr><th>Partition</th><th class="number">Broker</th><th>Reason</th></tr></thead>
  <tbody>
  @for(var note : notes.subList(0, shown))
    <tr><td>${note.partition()}</td><td class="number">${note.brokerId()}</td><td class="text">${note.reason()}</td></tr>
  @endfor
  </tbody>
</table>
@if(shown < notes.size())
  <p>Not shown: ${Format.count(notes.size() - shown, "replica")}.</p>
@endif
