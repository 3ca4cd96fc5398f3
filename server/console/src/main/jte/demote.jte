@param int broker
@param boolean demoted
@if(demoted)
  <a href="/actions/undemote?broker=${broker}" aria-label="Undemote broker ${broker}">Undemote</a>
@else
  <a href="/actions/demote?broker=${broker}" aria-label="Demote broker ${broker}">Demote</a>
@endif
