@import io.barnabas.console.page.Sorting
@param Sorting<?> by
@param String column
@param String title
<th class="${by.isNumber(column) ? "number" : null}" aria-sort="${by.direction(column)}"><a href="${by.address(column)}">${title}</a></th>
