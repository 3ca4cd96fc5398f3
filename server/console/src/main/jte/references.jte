@import io.barnabas.console.integration.SubjectClient.Version
@import io.barnabas.console.integration.SubjectPage
@param Version schema
@for(var reference : schema.references())
  <p>Uses <code>${reference.name()}</code> from <a href="${SubjectPage.address(reference.subject(), reference.version())}">${reference.subject()}, version ${reference.version()}</a>.</p>
@endfor
