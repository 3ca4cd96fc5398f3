@import io.barnabas.console.page.Format
@import io.barnabas.console.topics.Placement
@param Placement picture
@param int partitions
<figure class="placement">
  <figcaption>Partitions on each broker
    @if(picture.drawn() < partitions)
      <small>only the first ${Format.count(picture.drawn())} of the table are drawn</small>
    @endif
  </figcaption>
  <dl class="${picture.isDense() ? "dense" : null}">
    @for(var broker : picture.brokers())
      <dt>
        Broker ${broker.id()}
        @if(!broker.isRunning())<mark class="bad">stopped</mark>@endif
        <small>leads ${Format.count(broker.leaders())} of ${Format.count(broker.replicas())}@if(!broker.rack().isEmpty()), rack ${broker.rack()}@endif</small>
      </dt>
      <%-- One line, because there can be thousands of marks. --%>
      <dd><div role="img" aria-label="Replicas on broker ${broker.id()}, as the table of partitions lists them">@for(var mark : broker.marks())@if(mark.state() == null)<i></i>@else<i class="${mark.state().cssClass()}" title="Partition ${mark.partition()}: ${mark.state().words()}">@if(!picture.isDense())${mark.partition()}@endif</i>@endif@endfor</div></dd>
    @endfor
  </dl>
  <ul>
    @for(var state : Placement.State.values())
      <li><i class="${state.cssClass()}"></i> ${state.words()}</li>
    @endfor
  </ul>
</figure>
