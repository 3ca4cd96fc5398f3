@import io.barnabas.console.page.Slice
@param Slice<?> slice
@if(slice.previous() != null || slice.next() != null)
  <p class="paging">
    ${slice.range()}
    @if(slice.previous() != null)
      <a class="button" href="${slice.previous()}">Previous</a>
    @endif
    @if(slice.next() != null)
      <a class="button" href="${slice.next()}">Next</a>
    @endif
  </p>
@endif
