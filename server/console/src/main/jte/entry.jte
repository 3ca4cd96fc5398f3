@import io.barnabas.console.page.Section
@param Section section
@param Section current
<li><a href="${section.path()}" aria-current="${section == current ? "page" : null}">@template.icon(name = section.icon())${section.title()}</a></li>
