@param long percent
@param boolean isNearlyFull
<svg class="${isNearlyFull ? "usage bad" : "usage"}" aria-hidden="true"><rect width="${percent}%" height="100%"></rect></svg>
${percent} %
