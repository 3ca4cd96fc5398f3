@import io.barnabas.common.search.CommitState
@param CommitState state
@if(state != CommitState.COMMITTED)
  <mark class="${state == CommitState.ABORTED ? "state bad" : "state"}">${state.label()}</mark>
@endif
