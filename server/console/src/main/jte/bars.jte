@import io.barnabas.console.balance.Bars
@import io.barnabas.console.page.Format
@param Bars bars
@param boolean withMean
<td>
  <svg class="bars" aria-hidden="true">
    <rect class="now" y="10%" height="35%" width="${bars.length(bars.now())}"></rect>
    <rect class="after" y="55%" height="35%" width="${bars.length(bars.after())}"></rect>
    @if(withMean)<line x1="${bars.length(bars.mean())}" x2="${bars.length(bars.mean())}" y2="100%"></line>@endif
  </svg>
</td>
<td class="number">${Format.bytes(bars.now())}</td>
<td class="number">${Format.bytes(bars.after())}</td>
